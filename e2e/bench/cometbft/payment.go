package main

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cometbft/cometbft/crypto/ed25519"
)

const (
	addressBytes  = 20
	outpointBytes = sha256.Size + 4
	coinBytes     = addressBytes + 8

	// paymentBytes is the size of every payment.
	paymentBytes = 250
	maxOutputs   = 2
	leastFee     = 1_000
)

// Offsets of the parts of a payment. It begins with its input; zeros fill the room between outputs and signature.
const (
	keyAt       = outpointBytes
	countAt     = keyAt + ed25519.PubKeySize
	outputsAt   = countAt + 1
	signatureAt = paymentBytes - ed25519.SignatureSize
)

var (
	errForm      = errors.New("the payment is malformed")
	errNoCoin    = errors.New("the coin does not exist or is spent")
	errConflict  = errors.New("another payment spends the coin and came first")
	errOwner     = errors.New("the coin belongs to another key")
	errAmount    = errors.New("the coin does not cover outputs and fee")
	errSignature = errors.New("the signature is invalid")
)

type (
	txid     [sha256.Size]byte
	address  [addressBytes]byte
	outpoint [outpointBytes]byte
)

func (id txid) output(index int) outpoint {
	return outpoint(binary.BigEndian.AppendUint32(id[:], uint32(index)))
}

type coin struct {
	owner address
	value uint64
}

func (c coin) encode() []byte {
	return binary.BigEndian.AppendUint64(c.owner[:], c.value)
}

func decodeCoin(image []byte) coin {
	return coin{address(image), binary.BigEndian.Uint64(image[addressBytes:])}
}

// A payment spends one coin and creates one or two.
type payment struct {
	id      txid
	input   outpoint
	key     ed25519.PubKey
	outputs []coin
	image   []byte
}

func signPayment(key ed25519.PrivKey, input outpoint, outputs []coin) ([]byte, error) {
	body := slices.Concat(input[:], key.PubKey().Bytes(), []byte{byte(len(outputs))})
	for _, output := range outputs {
		body = append(body, output.encode()...)
	}
	body = append(body, make([]byte, signatureAt-len(body))...)
	signature, err := key.Sign(body)
	return append(body, signature...), err
}

func parsePayment(image []byte) (payment, error) {
	if len(image) != paymentBytes || image[countAt] == 0 || image[countAt] > maxOutputs {
		return payment{}, errForm
	}
	outputs := make([]coin, image[countAt])
	for i := range outputs {
		outputs[i] = decodeCoin(image[outputsAt+i*coinBytes:])
	}
	return payment{sha256.Sum256(image), outpoint(image), image[keyAt:countAt], outputs, image}, nil
}

func (p payment) payer() address {
	return address(p.key.Address())
}

// maySpend checks all but the signature, which costs most.
func (p payment) maySpend(spent coin) error {
	if spent.owner != p.payer() {
		return errOwner
	}
	left := spent.value
	for _, output := range p.outputs {
		if output.value > left {
			return errAmount
		}
		left -= output.value
	}
	if left < leastFee {
		return errAmount
	}
	return nil
}

func (p payment) isSigned() bool {
	return p.key.VerifySignature(p.image[:signatureAt], p.image[signatureAt:])
}
