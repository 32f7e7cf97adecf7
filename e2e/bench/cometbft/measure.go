package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// Latency is measured at the rate of bench money, in payments a second.
	lowRate     = 100
	lowSeconds  = 10
	lowPayments = lowRate * lowSeconds

	// Throughput is measured at a rate that four validators on two cores cannot commit.
	highRate         = 5_000
	highSeconds      = 30
	batchesPerSecond = 10
	highPayments     = highRate * highSeconds

	// Latency under load is measured at a share of the throughput, in the batches of bench money. Only some payments
	// are timed, because each that waits for its block costs its validator a subscription.
	loadedShare     = 0.8
	loadedSeconds   = 10
	loadedBatch     = 32
	batchesPerTimed = 5
	loadedPayments  = highRate * loadedSeconds

	// genesisCoins has a coin for each payment.
	genesisCoins = lowPayments + highPayments + loadedPayments

	startTimeout = 2 * time.Minute
	startPoll    = 200 * time.Millisecond
	startHeight  = 3
)

// figures is the line that timenet bench money --beside reads.
type figures struct {
	TimeoutCommit       string    `json:"timeoutCommit"`
	CommittedPerSecond  float64   `json:"committedPerSecond"`
	LatencyMillis       latency   `json:"latencyMillis"`
	LoadedLatencyMillis latency   `json:"loadedLatencyMillis"`
	PeakMegabytes       []float64 `json:"peakMegabytes,omitempty"`
}

type latency struct {
	Median float64 `json:"median"`
}

func measure(ctx context.Context, out io.Writer) error {
	timeout, err := timeoutCommit()
	if err != nil {
		return err
	}
	payments, err := signLoad(genesisCoins)
	if err != nil {
		return err
	}
	return withNetwork(ctx, func(pids []int) (err error) {
		result := figures{TimeoutCommit: timeout.String()}
		if err = awaitBlocks(ctx); err != nil {
			return err
		}
		if result.LatencyMillis.Median, err = medianLatency(ctx, payments[:lowPayments]); err != nil {
			return err
		}
		if result.CommittedPerSecond, err = throughput(ctx, payments[lowPayments:][:highPayments]); err != nil {
			return err
		}
		result.PeakMegabytes = peakMegabytes(pids)
		if err = awaitEmptyMempools(ctx); err != nil {
			return err
		}
		rate := loadedShare * result.CommittedPerSecond
		if result.LoadedLatencyMillis.Median, err = loadedLatency(ctx, payments[lowPayments+highPayments:], rate); err != nil {
			return err
		}
		if err = checkWork(ctx); err != nil {
			return err
		}
		return json.NewEncoder(out).Encode(result)
	})
}

// peakMegabytes returns the peak resident memory of each process. Only Linux tells it.
func peakMegabytes(pids []int) []float64 {
	var peaks []float64
	for _, pid := range pids {
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		_, rest, _ := strings.Cut(string(status), "VmHWM:")
		var kibibytes float64
		if _, unparsed := fmt.Sscan(rest, &kibibytes); err == nil && unparsed == nil {
			peaks = append(peaks, kibibytes*1_024/1e6)
		}
	}
	return peaks
}

func awaitBlocks(ctx context.Context) error {
	deadline := time.Now().Add(startTimeout)
	for validator := 0; validator < validatorCount; {
		done, err := readCounts(ctx, validator)
		switch {
		case err == nil && done.Height >= startHeight:
			validator++
		case ctx.Err() != nil || time.Now().After(deadline):
			return errors.Join(fmt.Errorf("validator %d did not reach height %d within %s", validator, startHeight, startTimeout), err)
		default:
			time.Sleep(startPoll)
		}
	}
	return nil
}

// awaitEmptyMempools waits until the backlog of an overload is in blocks.
func awaitEmptyMempools(ctx context.Context) error {
	deadline := time.Now().Add(startTimeout)
	for validator := 0; validator < validatorCount; {
		waiting, err := countUnconfirmed(ctx, validator)
		switch {
		case err != nil:
			return err
		case waiting == 0:
			validator++
		case time.Now().After(deadline):
			return fmt.Errorf("validator %d still has %d payments waiting after %s", validator, waiting, startTimeout)
		default:
			time.Sleep(startPoll)
		}
	}
	return nil
}

// medianLatency returns the milliseconds from sending a payment until its validator reports it in a block.
func medianLatency(ctx context.Context, payments [][]byte) (float64, error) {
	took, failures := make([]time.Duration, len(payments)), make([]error, len(payments))
	var pending sync.WaitGroup
	start := time.Now()
	for i := 0; i < len(payments) && ctx.Err() == nil; i++ {
		time.Sleep(time.Until(start.Add(time.Duration(i) * time.Second / lowRate)))
		pending.Go(func() {
			sent := time.Now()
			failures[i] = payAndWait(ctx, i%validatorCount, payments[i])
			took[i] = time.Since(sent)
		})
	}
	pending.Wait()
	return medianMillis(took), cmp.Or(failures...)
}

// loadedLatency offers payments at a fixed rate, and returns the milliseconds from when a payment was due to be sent
// until its validator reports it in a block.
func loadedLatency(ctx context.Context, payments [][]byte, rate float64) (float64, error) {
	batches := min(len(payments), int(rate*loadedSeconds)) / loadedBatch
	took, failures := make([]time.Duration, (batches+batchesPerTimed-1)/batchesPerTimed), make([]error, batches)
	var pending sync.WaitGroup
	start := time.Now()
	for i := 0; i < batches && ctx.Err() == nil; i++ {
		due := start.Add(time.Duration(float64(i*loadedBatch) / rate * float64(time.Second)))
		time.Sleep(time.Until(due))
		pending.Go(func() {
			validator, batch := i%validatorCount, payments[i*loadedBatch:][:loadedBatch]
			if i%batchesPerTimed != 0 {
				failures[i] = offer(ctx, validator, batch)
				return
			}
			failures[i] = errors.Join(offer(ctx, validator, batch[1:]), payAndWait(ctx, validator, batch[0]))
			took[i/batchesPerTimed] = time.Since(due)
		})
	}
	pending.Wait()
	return medianMillis(took), cmp.Or(failures...)
}

func medianMillis(times []time.Duration) float64 {
	slices.Sort(times)
	return times[len(times)/2].Seconds() * 1_000
}

// throughput offers the payments to the validators in turn, and returns how many they commit in a second meanwhile.
func throughput(ctx context.Context, payments [][]byte) (float64, error) {
	const batch = highRate / batchesPerSecond
	before, err := readCounts(ctx, 0)
	if err != nil {
		return 0, err
	}
	start := time.Now()
	// A slow machine accepts the batches later than they are due, and so gets fewer of them.
	for i := 0; i < len(payments)/batch && time.Since(start) < highSeconds*time.Second; i++ {
		if err := offer(ctx, i%validatorCount, payments[i*batch:(i+1)*batch]); err != nil {
			return 0, err
		}
		time.Sleep(time.Until(start.Add(time.Duration(i+1) * time.Second / batchesPerSecond)))
	}
	after, err := readCounts(ctx, 0)
	return float64(after.Paid-before.Paid) / time.Since(start).Seconds(), err
}

// checkWork rejects the figures unless each payment in a block was valid, and cost each validator one signature check.
func checkWork(ctx context.Context) error {
	for validator := range validatorCount {
		done, err := readCounts(ctx, validator)
		if err != nil {
			return err
		}
		if done.Failed > 0 || done.Signatures != done.Paid+done.Waiting {
			return fmt.Errorf("validator %d did not check each payment exactly once: %+v", validator, done)
		}
	}
	return nil
}
