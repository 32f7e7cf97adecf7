package io.timecoin.operator.controller.objectstore;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where backups are stored, and how to reach the store.
 *
 * @param prefix empty, or ending in a slash
 * @param endpoint empty for Amazon S3
 * @param forcePathStyle whether URLs have the bucket in the path even if it could be in the host name
 */
record Location(
        String bucket,
        String prefix,
        Optional<URI> endpoint,
        Optional<String> region,
        Optional<Path> ca,
        boolean forcePathStyle,
        Optional<EgressProxy> proxy) {
    static final int MAX_PORT = 65_535;

    /** HTTP servers normalize the segments "", "." and "..", so a prefix has none. */
    private static final Pattern URL =
            Pattern.compile("s3://([A-Za-z0-9][\\w.-]*)/((?:(?!\\.\\.?/)[^/\\p{Cntrl}]+/)*)");

    /** Refusals do not quote a URL, which may have a password. */
    static Location parse(
            String url,
            Optional<String> endpoint,
            Optional<String> region,
            Optional<Path> ca,
            boolean forcePathStyle,
            Optional<EgressProxy> proxy) {
        Matcher parts = URL.matcher(url.endsWith("/") ? url : url + "/");
        if (!parts.matches()) {
            throw new ObjectStoreException(
                    "the object store's url is invalid: write s3://bucket or s3://bucket/prefix");
        }
        if (region.filter(name -> !name.matches("[\\w-]+")).isPresent()) {
            throw new ObjectStoreException("the object store's region is invalid: write a name such as eu-west-1");
        }
        return new Location(
                parts.group(1),
                parts.group(2),
                endpoint.map(Location::parseEndpoint),
                region,
                ca,
                forcePathStyle,
                proxy);
    }

    private static URI parseEndpoint(String text) {
        String invalid =
                "the object store's endpoint is invalid: write https://host or https://host:port, without credentials";
        try {
            URI uri = new URI(text);
            if (!text.matches("https?://[^@?#]+") || uri.getHost() == null || uri.getPort() > MAX_PORT) {
                throw new ObjectStoreException(invalid);
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new ObjectStoreException(invalid, e);
        }
    }

    /** Returns the URL of a key below the prefix. */
    String url(String key) {
        return "s3://" + bucket + "/" + prefix + key;
    }

    /** Names the store in messages. */
    String server() {
        return endpoint.map(URI::toString).orElse("Amazon S3")
                + proxy.map(via -> " (through the proxy %s)".formatted(via.url())).orElse("");
    }
}
