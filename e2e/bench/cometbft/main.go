// This program is the baseline of timenet bench money: four CometBFT validators that do a masternode's work for each
// payment.
//
// Without arguments it starts them on loopback, measures them, and prints one line of JSON. It starts each validator as
// itself, with the arguments "validator HOME INDEX".
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"syscall"
)

var errUsage = errors.New("this program takes no arguments; e2e/bench/cometbft/compare runs the comparison")

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "cometbft:", err)
		os.Exit(1)
	}
}

func run(arguments []string) error {
	ctx, release := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer release()
	if len(arguments) == 0 {
		return measure(ctx, os.Stdout)
	}
	if len(arguments) != 3 || arguments[0] != "validator" {
		return errUsage
	}
	index, err := strconv.Atoi(arguments[2])
	if err != nil {
		return errUsage
	}
	return runValidator(ctx, arguments[1], index)
}
