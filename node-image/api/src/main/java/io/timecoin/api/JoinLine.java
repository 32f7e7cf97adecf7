package io.timecoin.api;

import io.timecoin.node.status.JoinString;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed join string, which identifies a chain and its peers. It has no spaces and needs no shell quoting: {@code
 * time-join:testnet/fc8b…/120000/5f2b…/seed.example:24100}.
 *
 * @param network {@code testnet} or {@code mainnet}
 * @param genesisHash the chain ID, 64 lower-case hexadecimal digits
 * @param height of a recent block, because the genesis hash alone does not identify the current branch
 * @param hash of that block
 * @param addresses of seed nodes, at least one, each {@code host:port} or {@code [ipv6]:port}
 * @param recoveries IDs of the chain's recoveries, which a joining node accepts
 */
public record JoinLine(
        String network, String genesisHash, long height, String hash, List<String> addresses, List<String> recoveries) {

    private static final String PREFIX = JoinString.PREFIX;
    private static final List<String> NETWORKS = List.of("testnet", "mainnet");
    private static final List<String> PARTS =
            List.of(
                    "the network",
                    "the hash of the genesis",
                    "the height of a block",
                    "the hash of that block",
                    "an address");

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern HEIGHT = Pattern.compile("[0-9]{1,18}");
    private static final Pattern ADDRESS = Pattern.compile("[^\\s,/]+:[0-9]{1,5}");

    /** A line break inserted by wrapping, with the indentation or quote markers that follow it. */
    private static final Pattern LINE_BREAK = Pattern.compile("[\\p{Z}\\s]*\\R[\\p{Z}\\s>|]*");

    private static final Pattern BLANK = Pattern.compile("[\\p{Z}\\s]+");

    /** Characters that copying adds: quotes, brackets, line continuations and invisible format characters. */
    private static final Pattern DECORATION =
            Pattern.compile("[\"'`\u2018\u2019\u201c\u201d\u201e\u00ab\u00bb<>*\\\\\\p{Cf}]");

    private static final Pattern RECOVERIES = Pattern.compile(JoinString.RECOVERED + "([-0-9a-z]*(?:,[-0-9a-z]+)*)");
    private static final Pattern RECOVERY_ID = Pattern.compile("[1-9][0-9]{0,17}(-[0-9a-f]{64})+");

    private static final int MAX_PORT = 65_535;

    public JoinLine {
        addresses = List.copyOf(addresses);
        check(NETWORKS.contains(network), network, "testnet or mainnet");
        check(HASH.matcher(genesisHash).matches(), genesisHash, "a hash of 64 hexadecimal digits");
        check(height >= 0, Long.toString(height), "a height");
        check(HASH.matcher(hash).matches(), hash, "a hash of 64 hexadecimal digits");
        check(!addresses.isEmpty(), "", "an address");
        addresses.forEach(address -> check(isAddress(address), address, "host:port"));
        recoveries = List.copyOf(recoveries);
        recoveries.forEach(record -> check(RECOVERY_ID.matcher(record).matches(), record, "a whole recovery ID"));
    }

    private static void check(boolean good, String text, String wanted) {
        if (!good) {
            throw new IllegalArgumentException("\"" + text + "\" is not " + wanted);
        }
    }

    private static boolean isAddress(String text) {
        if (!ADDRESS.matcher(text).matches()) {
            return false;
        }
        int port = Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
        return port >= 1 && port <= MAX_PORT;
    }

    /** Whether the text contains the join string prefix. The rest may be incomplete or invalid. */
    public static boolean isIn(String text) {
        return text.toLowerCase(Locale.ROOT).contains(PREFIX);
    }

    /**
     * Extracts a join string from pasted text. Tolerates quotes, a preceding prompt or command, line breaks and upper
     * case.
     *
     * @throws IllegalArgumentException if there is none, or it is incomplete or invalid; the message says what to do
     */
    public static JoinLine parse(String pasted) {
        String text = DECORATION.matcher(LINE_BREAK.matcher(pasted).replaceAll("")).replaceAll("");
        int start = text.toLowerCase(Locale.ROOT).indexOf(PREFIX);
        if (start < 0) {
            throw new IllegalArgumentException(
                    "this is not a join string: a join string begins with "
                            + PREFIX
                            + ", and every node of the network shows it: timenet status");
        }
        String[] parts = text.substring(start + PREFIX.length()).split("/", PARTS.size());
        String last = parts[parts.length - 1].strip();
        if (parts.length < PARTS.size() || last.isEmpty()) {
            int lacking = last.isEmpty() ? parts.length - 1 : parts.length;
            throw new IllegalArgumentException(
                    "the join string is cut off before "
                            + PARTS.get(lacking)
                            + ": copy all of it, and put it into quotes if it has line breaks");
        }
        List<String> fixed =
                Arrays.stream(parts).map(part -> BLANK.matcher(part).replaceAll("").toLowerCase(Locale.ROOT)).toList();
        check(HEIGHT.matcher(fixed.get(2)).matches(), fixed.get(2), "the height of a block");
        String tail = BLANK.split(last, 2)[0];
        return new JoinLine(
                fixed.get(0),
                fixed.get(1),
                Long.parseLong(fixed.get(2)),
                fixed.get(3),
                addresses(tail),
                recoveries(tail));
    }

    private static List<String> recoveries(String text) {
        Matcher records = RECOVERIES.matcher(text.toLowerCase(Locale.ROOT));
        return records.find() ? List.of(records.group(1).split(",", -1)) : List.of();
    }

    /** Extracts the addresses, and ignores text after the last port, such as a full stop. */
    private static List<String> addresses(String text) {
        Matcher address = ADDRESS.matcher(text);
        List<String> found = address.results().map(match -> bracketIpv6(match.group())).toList();
        check(!found.isEmpty(), text, "the address of a node, host:port");
        return found;
    }

    /** Restores the brackets of an IPv6 address, which join strings omit because a shell would expand them. */
    private static String bracketIpv6(String address) {
        int port = address.lastIndexOf(':');
        String host = address.substring(0, port);
        return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" + address.substring(port) : address;
    }

    /** Returns the join string. */
    @Override
    public String toString() {
        return JoinString.of(network, genesisHash, height, hash, addresses, recoveries);
    }
}
