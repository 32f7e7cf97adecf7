package io.timecoin.timecli.wallet.session;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Hash;
import io.timecoin.wallet.Wallet;

/** Identifies the network that a node belongs to. */
public record NetworkIdentity(NetworkType type, Hash chainId, String name) {
    /**
     * Queries a node. The chain ID is not trusted, but computed from the genesis settings that it returns.
     *
     * @throws RpcException if the node does not respond
     */
    public static NetworkIdentity of(RpcClient node) throws RpcException, InterruptedException {
        return of(node.call(Calls.genesis()));
    }

    public static NetworkIdentity of(Genesis genesis) {
        return new NetworkIdentity(genesis.type(), genesis.hash(), genesis.network());
    }

    /** Rejects a node of a different chain than the wallet's, where the wallet's signatures are invalid. */
    public void require(Wallet wallet) {
        if (!wallet.chainId().equals(chainId)) {
            throw CommandException.badInput(
                    "this wallet belongs to the chain "
                            + wallet.chainId()
                            + ", and the node to "
                            + name
                            + " with the chain "
                            + chainId
                            + "; choose another node (--rpc-url) or wallet (-w)");
        }
    }
}
