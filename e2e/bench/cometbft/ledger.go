package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	dbm "github.com/cometbft/cometbft-db"
	abci "github.com/cometbft/cometbft/abci/types"
)

const codeRefused = 1

var headKey = []byte("head")

// head is stored with each block. Its counts let the benchmark see that the work was done, and done once.
type head struct {
	Height     int64  `json:"height"`
	Hash       []byte `json:"hash"`
	Paid       int    `json:"paid"`
	Failed     int    `json:"failed"`
	Signatures int    `json:"signatures"`
}

// counts adds the payments that were checked and are in no block yet.
type counts struct {
	head
	Waiting int `json:"waiting"`
}

// ledger keeps unspent coins. CometBFT's local client makes one call at a time.
type ledger struct {
	abci.BaseApplication
	store      dbm.DB
	firstCoins int
	head       head
	// admitted has the payment that was found valid for a coin: a block that carries it needs no second check.
	admitted map[outpoint]txid
	// changes are those of the block that is not committed yet; nil stands for a spent coin.
	changes map[outpoint][]byte
}

func openLedger(store dbm.DB, firstCoins int) (*ledger, error) {
	l := &ledger{store: store, firstCoins: firstCoins, admitted: map[outpoint]txid{}, changes: map[outpoint][]byte{}}
	image, err := store.Get(headKey)
	if err == nil && image != nil {
		err = json.Unmarshal(image, &l.head)
	}
	return l, err
}

func (l *ledger) Info(context.Context, *abci.RequestInfo) (*abci.ResponseInfo, error) {
	done, err := json.Marshal(counts{l.head, len(l.admitted)})
	return &abci.ResponseInfo{Data: string(done), LastBlockHeight: l.head.Height, LastBlockAppHash: l.head.Hash}, err
}

func (l *ledger) InitChain(context.Context, *abci.RequestInitChain) (*abci.ResponseInitChain, error) {
	keys := newOwners()
	for number := range l.firstCoins {
		l.changes[firstOutpoint(number)] = coin{keys.address(number), firstValue}.encode()
	}
	return &abci.ResponseInitChain{}, l.write()
}

func (l *ledger) CheckTx(_ context.Context, request *abci.RequestCheckTx) (*abci.ResponseCheckTx, error) {
	if err := l.admit(request.Tx); err != nil {
		return &abci.ResponseCheckTx{Code: codeRefused, Log: err.Error()}, nil
	}
	return &abci.ResponseCheckTx{}, nil
}

// FinalizeBlock chains the ids of the valid payments into the hash of the state, which follows from them.
func (l *ledger) FinalizeBlock(_ context.Context, block *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	state := sha256.New()
	state.Write(l.head.Hash)
	results := make([]*abci.ExecTxResult, len(block.Txs))
	for i, image := range block.Txs {
		p, err := l.apply(image)
		if err != nil {
			l.head.Failed++
			results[i] = &abci.ExecTxResult{Code: codeRefused, Log: err.Error()}
			continue
		}
		l.head.Paid++
		state.Write(p.id[:])
		results[i] = &abci.ExecTxResult{Events: history(p)}
	}
	l.head.Height, l.head.Hash = block.Height, state.Sum(nil)
	return &abci.ResponseFinalizeBlock{TxResults: results, AppHash: l.head.Hash}, nil
}

func (l *ledger) Commit(context.Context, *abci.RequestCommit) (*abci.ResponseCommit, error) {
	return &abci.ResponseCommit{}, l.write()
}

func (l *ledger) admit(image []byte) error {
	p, err := parsePayment(image)
	if err != nil {
		return err
	}
	if first, taken := l.admitted[p.input]; taken && first != p.id {
		return errConflict
	}
	if err := l.check(p); err != nil {
		return err
	}
	l.admitted[p.input] = p.id
	return nil
}

func (l *ledger) apply(image []byte) (payment, error) {
	p, err := parsePayment(image)
	if err != nil {
		return p, err
	}
	if err := l.check(p); err != nil {
		return p, err
	}
	delete(l.admitted, p.input)
	l.changes[p.input] = nil
	for i, output := range p.outputs {
		l.changes[p.id.output(i)] = output.encode()
	}
	return p, nil
}

func (l *ledger) check(p payment) error {
	if l.admitted[p.input] == p.id {
		return nil
	}
	spent := l.find(p.input)
	if spent == nil {
		return errNoCoin
	}
	if err := p.maySpend(decodeCoin(spent)); err != nil {
		return err
	}
	l.head.Signatures++
	if !p.isSigned() {
		return errSignature
	}
	return nil
}

func (l *ledger) find(place outpoint) []byte {
	if image, changed := l.changes[place]; changed {
		return image
	}
	image, err := l.store.Get(place[:])
	if err != nil {
		// Refusing the payment instead would fork this validator from the others.
		panic(err)
	}
	return image
}

// write stores changes and head at once; they are on the disk when it returns.
func (l *ledger) write() error {
	batch := l.store.NewBatch()
	defer batch.Close()
	for place, image := range l.changes {
		if err := change(batch, place, image); err != nil {
			return err
		}
	}
	l.changes = map[outpoint][]byte{}
	image, err := json.Marshal(l.head)
	if err != nil {
		return err
	}
	if err := batch.Set(headKey, image); err != nil {
		return err
	}
	return batch.WriteSync()
}

func change(batch dbm.Batch, place outpoint, image []byte) error {
	if image == nil {
		return batch.Delete(place[:])
	}
	return batch.Set(place[:], image)
}

// history has the indexer store the payment under both addresses, as a masternode does.
func history(p payment) []abci.Event {
	payer := p.payer()
	return []abci.Event{{Type: "pay", Attributes: []abci.EventAttribute{
		{Key: "from", Value: hex.EncodeToString(payer[:]), Index: true},
		{Key: "to", Value: hex.EncodeToString(p.outputs[0].owner[:]), Index: true},
	}}}
}
