package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.ADMINISTRATOR;
import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.LIGHT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.timecoin.api.OpenRpc;
import io.timecoin.node.rpc.jsonrpc.Method;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Implements {@code uptime}, {@code stop} and {@code rpc.discover}. */
record ControlMethods(NodeQuery node) {

    List<Method> methods(Predicate<String> served) {
        // Loaded on demand, to keep startup under a second.
        Supplier<JsonNode> document = () -> OpenRpc.read().document(served);
        return List.of(
                new Method("uptime", CLIENT, LIGHT, List.of(), _ -> uptime()),
                new Method("stop", ADMINISTRATOR, LIGHT, List.of(), _ -> stop()),
                new Method("rpc.discover", CLIENT, LIGHT, List.of(), _ -> document.get()));
    }

    private JsonNode uptime() throws InterruptedException {
        return LongNode.valueOf((long) node.status().uptimeSeconds());
    }

    private JsonNode stop() {
        node.stop();
        return TextNode.valueOf("the node stops");
    }
}
