package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Hash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A wallet file from a release opens with all its content, which is preserved. */
@Tag("slow")
class ReleasedWalletTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final String PASSPHRASE = "released-main";

    record Release(String file, List<String> addresses, AddressBook book, List<Order> orders, ReconciliationMark mark) {
        /** A file without a mark, whose payments carry no tag. */
        Release(String file, List<String> addresses, AddressBook book, List<Order> orders) {
            this(
                    file,
                    addresses,
                    book,
                    orders,
                    new ReconciliationMark(
                            false,
                            0,
                            orders.stream().map(one -> one.txids().getFirst()).findFirst(),
                            KnownSpends.NONE));
        }

        @Override
        public String toString() {
            return file;
        }
    }

    @TempDir private Path folder;

    static Stream<Release> releases() {
        String shop = "TIME0ELGdjRAqMkEeTQPoiMAhe1d2kn9AbjZrA";
        return Stream.of(
                new Release(
                        "wallet",
                        List.of("TIME08qcCd1KrzrKAV2tzXXzPFfhxKPAVk1eQn", "TIME07bkSXuK5CeKkYDUjnuumr2ZcWkHsYhL2S"),
                        AddressBook.EMPTY,
                        List.of()),
                new Release(
                        "wallet-7bb9fdc5",
                        List.of("TIME0JWUcD83EX8oxgYKJ1NEPMr55Bexoipi1D", shop),
                        new AddressBook(Map.of(Address.parse(shop), "shop"), List.of()),
                        List.of()),
                new Release(
                        "wallet-0f7cba31",
                        List.of("TIME0qVSd9jBRm6NmBb5YcoMzQrFLkh3Tt9To"),
                        AddressBook.EMPTY,
                        List.of(order("cd9d107b9cb2493b944db1d47e5e34028b82f8d7a92d2afc3d93980551603635"))),
                new Release(
                        "wallet-cc40e74d",
                        List.of("TIME05zLKTQ7gFAZYrCjS7YB3nAR1BajUwTpFL"),
                        AddressBook.EMPTY,
                        List.of(order("866f0f791eb5f645067fb7747f38133797fed00870c37a61ee05f4c60cd1cd1a"))),
                new Release(
                        "wallet-abc296e9",
                        List.of("TIME06eEhRyDSktinLFzLfqoFRtF9Vx71MhSos"),
                        AddressBook.EMPTY,
                        List.of(order("fca9d06a849a524f28dae6071df1fb764517947d476f9b549bf06a1c1885cdba"))),
                new Release(
                        "wallet-403b870a",
                        List.of("TIME03E2AZfsjMbmdQKGvhpPA23SQNWCtQ9QnL"),
                        AddressBook.EMPTY,
                        List.of(order("c58530e2d505a558e5a233169bd36868dbe5f497d9b13e0480695acfa0029176"))),
                new Release(
                        "wallet-38cdc2cb",
                        List.of("TIME03uUDABUJTVi3rBZigLJKwZAMW1j5SAiay"),
                        AddressBook.EMPTY,
                        List.of(order("87eda9190b1d932df94868034436d10c68dd0da04b9052d5dee5854076c0e85e"))),
                new Release(
                        "wallet-cc3321cf",
                        List.of("TIME04z5GSz3vxX5HK21cB1suVJbhedETH9dxr"),
                        AddressBook.EMPTY,
                        List.of(order("1b8d76e9ad60ebdd8cf6b5aa319bc2729c7124e308fc4c323fcc237186e7a182"))),
                new Release(
                        "wallet-363a602d",
                        List.of("TIME048ukRG5A8HEUnPgmiPaYci5cdo9T8vNnh"),
                        AddressBook.EMPTY,
                        List.of(order("fde21f37e7c6d8431dad1d7905db34c61b3daefff1ba4284067d0cfca4326531")),
                        new ReconciliationMark(false, 11, Optional.empty(), new KnownSpends(15, List.of()))));
    }

    private static Order order(String txid) {
        List<Recipient> paid =
                List.of(new Recipient(Address.parse("TIME0sT2dGUBEDs4KUUwNGjsQYrKx4Uxvzb3f"), 1_250_000_000));
        return new Order(
                Optional.of("order-1"), paid, false, List.of(new Order.Part(Hash.fromHex(txid), paid, 1_250_000)));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aReleasedWalletOpensAndIsWrittenAgain(Release release) throws Exception {
        Path file = Files.copy(RELEASED.resolve(release.file()), folder.resolve("wallet"));
        Wallet changed;

        try (WalletFile wallet = WalletFile.open(file, PASSPHRASE.toCharArray())) {
            assertThat(wallet.wallet().keys().keySet())
                    .extracting(Object::toString)
                    .containsExactlyElementsOf(release.addresses());
            assertThat(wallet.wallet().pending()).isEmpty();
            changed = wallet.update(Wallet::withNewAddress);
        }

        try (WalletFile wallet = WalletFile.open(file, PASSPHRASE.toCharArray())) {
            assertThat(wallet.wallet()).isEqualTo(changed);
            assertThat(wallet.wallet().book()).isEqualTo(release.book());
            assertThat(wallet.wallet().orders()).isEqualTo(release.orders());
            assertThat(wallet.wallet().reconciliation()).isEqualTo(release.mark());
        }
    }
}
