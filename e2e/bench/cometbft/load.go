package main

import (
	"crypto/sha256"
	"fmt"

	"github.com/cometbft/cometbft/crypto/ed25519"
)

const (
	ownerCount = 200
	firstValue = 1_000_000_000
)

// owners hold the coins of the genesis in turn. Validators and load derive the same keys, which are no secret.
type owners []ed25519.PrivKey

func newOwners() owners {
	keys := make(owners, ownerCount)
	for i := range keys {
		keys[i] = ed25519.GenPrivKeyFromSecret(fmt.Appendf(nil, "owner %d", i))
	}
	return keys
}

func (o owners) key(number int) ed25519.PrivKey {
	return o[number%len(o)]
}

func (o owners) address(number int) address {
	return address(o.key(number).PubKey().Address())
}

func firstOutpoint(number int) outpoint {
	return txid(sha256.Sum256(fmt.Appendf(nil, "coin %d", number))).output(0)
}

// pay spends a coin of the genesis to the next owner; a second output is change.
func (o owners) pay(number, outputs int) ([]byte, error) {
	share := uint64((firstValue - leastFee) / outputs)
	coins := []coin{{o.address(number + 1), share}, {o.address(number), share}}
	return signPayment(o.key(number), firstOutpoint(number), coins[:outputs])
}

// signLoad returns a payment for each coin, with one output like those of bench money. None depends on another, so a
// full mempool may refuse any of them.
func signLoad(coins int) (payments [][]byte, err error) {
	keys := newOwners()
	payments = make([][]byte, coins)
	for number := range payments {
		if payments[number], err = keys.pay(number, 1); err != nil {
			return nil, err
		}
	}
	return payments, nil
}
