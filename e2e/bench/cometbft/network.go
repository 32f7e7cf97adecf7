package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/privval"
	"github.com/cometbft/cometbft/types"
)

const (
	validatorCount = 4

	// The ports are laid out like those of a local network, in a block whose P2P ports timenet bench wan delays.
	firstRPCPort = 65_301
	firstP2PPort = 65_351

	stopTimeout = 10 * time.Second
)

func rpcAddress(index int) string {
	return fmt.Sprintf("127.0.0.1:%d", firstRPCPort+index)
}

func p2pAddress(index int) string {
	return fmt.Sprintf("127.0.0.1:%d", firstP2PPort+index)
}

// defaultSettings has the paths of a validator's files.
func defaultSettings(home string, index int) *config.Config {
	return config.DefaultConfig().SetRoot(filepath.Join(home, strconv.Itoa(index)))
}

// validatorSettings connects a validator to all others. Their keys must exist.
func validatorSettings(home string, index int) (*config.Config, error) {
	var peers []string
	for other := range validatorCount {
		key, err := p2p.LoadNodeKey(defaultSettings(home, other).NodeKeyFile())
		if err != nil {
			return nil, err
		}
		if other != index {
			peers = append(peers, p2p.IDAddressString(key.ID(), p2pAddress(other)))
		}
	}
	settings := defaultSettings(home, index)
	settings.RPC.ListenAddress = "tcp://" + rpcAddress(index)
	settings.P2P.ListenAddress = "tcp://" + p2pAddress(index)
	settings.P2P.PersistentPeers = strings.Join(peers, ",")
	settings.P2P.AllowDuplicateIP = true
	settings.P2P.AddrBookStrict = false
	settings.P2P.PexReactor = false
	if err := tune(settings); err != nil {
		return nil, err
	}
	return settings, settings.ValidateBasic()
}

// createNetwork writes the keys of all validators, and a genesis in which they have equal power.
func createNetwork(home string) error {
	genesis := types.GenesisDoc{ChainID: "bench", GenesisTime: time.Now().UTC(), ConsensusParams: types.DefaultConsensusParams()}
	for index := range validatorCount {
		settings := defaultSettings(home, index)
		config.EnsureRoot(settings.RootDir)
		if _, err := p2p.LoadOrGenNodeKey(settings.NodeKeyFile()); err != nil {
			return err
		}
		key := privval.LoadOrGenFilePV(settings.PrivValidatorKeyFile(), settings.PrivValidatorStateFile()).Key
		genesis.Validators = append(genesis.Validators, types.GenesisValidator{Address: key.Address, PubKey: key.PubKey, Power: 1})
	}
	for index := range validatorCount {
		if err := genesis.SaveAs(defaultSettings(home, index).GenesisFile()); err != nil {
			return err
		}
	}
	return nil
}

// startValidator starts a process that stops when ctx ends. Its errors go to log.
func startValidator(ctx context.Context, home string, index int, log *os.File) (*exec.Cmd, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	validator := exec.CommandContext(ctx, program, "validator", home, strconv.Itoa(index))
	validator.Stderr = log
	validator.Cancel = func() error { return validator.Process.Signal(syscall.SIGTERM) }
	validator.WaitDelay = stopTimeout
	return validator, validator.Start()
}

// withNetwork runs work while the validators run, and then removes them and their files. After a failure, it keeps
// their log.
func withNetwork(ctx context.Context, work func(pids []int) error) (failure error) {
	home, err := os.MkdirTemp("", "cometbft-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(home)
	if err := createNetwork(home); err != nil {
		return err
	}
	log, err := os.CreateTemp("", "cometbft-*.log")
	if err != nil {
		return err
	}
	defer func() {
		log.Close()
		if failure == nil {
			failure = os.Remove(log.Name())
		} else {
			failure = fmt.Errorf("%w\nthe validators' log is kept in %s", failure, log.Name())
		}
	}()

	var validators []*exec.Cmd
	var pids []int
	running, stop := context.WithCancel(ctx)
	defer func() {
		stop()
		for _, validator := range validators {
			// Its error only reports that it was stopped.
			_ = validator.Wait()
		}
	}()
	for index := range validatorCount {
		validator, err := startValidator(running, home, index, log)
		if err != nil {
			return err
		}
		validators = append(validators, validator)
		pids = append(pids, validator.Process.Pid)
	}
	if err := work(pids); err != nil {
		return fmt.Errorf("%w\n%s", err, endOf(log.Name()))
	}
	return nil
}

func endOf(log string) string {
	const shownBytes = 2_000
	text, err := os.ReadFile(log)
	if err != nil {
		return err.Error()
	}
	return "the end of the validators' log:\n" + string(text[max(0, len(text)-shownBytes):])
}
