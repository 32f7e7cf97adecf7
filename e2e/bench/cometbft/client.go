package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

// Each payment that waits for its block holds a connection, and the next ones reuse it.
var client = &http.Client{Timeout: time.Minute, Transport: &http.Transport{MaxIdleConnsPerHost: lowRate}}

type request struct {
	Version string         `json:"jsonrpc"`
	ID      int            `json:"id"`
	Method  string         `json:"method"`
	Params  map[string]any `json:"params"`
}

// call makes one JSON-RPC call to a validator.
func call[T any](ctx context.Context, validator int, method string, params map[string]any) (T, error) {
	var answer struct {
		Result T
		Error  json.RawMessage
	}
	err := post(ctx, validator, request{"2.0", 1, method, params}, &answer)
	if err == nil && answer.Error != nil {
		err = fmt.Errorf("validator %d refused %s: %s", validator, method, answer.Error)
	}
	return answer.Result, err
}

// offer sends payments in one batch. A full mempool refuses some, which is no error.
func offer(ctx context.Context, validator int, payments [][]byte) error {
	batch := make([]request, len(payments))
	for i, image := range payments {
		batch[i] = request{"2.0", i, "broadcast_tx_async", map[string]any{"tx": image}}
	}
	return post(ctx, validator, batch, new([]struct{}))
}

// payAndWait returns when the payment is in a block.
func payAndWait(ctx context.Context, validator int, image []byte) error {
	result, err := call[struct {
		Height int64 `json:",string"`
	}](ctx, validator, "broadcast_tx_commit", map[string]any{"tx": image})
	if err == nil && result.Height == 0 {
		err = fmt.Errorf("validator %d refused a valid payment", validator)
	}
	return err
}

// countUnconfirmed returns the number of payments in a validator's mempool.
func countUnconfirmed(ctx context.Context, validator int) (int, error) {
	result, err := call[struct {
		Total int `json:",string"`
	}](ctx, validator, "num_unconfirmed_txs", map[string]any{})
	return result.Total, err
}

// readCounts returns what a validator's ledger has done so far.
func readCounts(ctx context.Context, validator int) (counts, error) {
	var done counts
	info, err := call[struct{ Response struct{ Data string } }](ctx, validator, "abci_info", map[string]any{})
	if err == nil {
		err = json.Unmarshal([]byte(info.Response.Data), &done)
	}
	return done, err
}

func post(ctx context.Context, validator int, body, answer any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	message, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+rpcAddress(validator), bytes.NewReader(text))
	if err != nil {
		return err
	}
	response, err := client.Do(message)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	return json.NewDecoder(response.Body).Decode(answer)
}
