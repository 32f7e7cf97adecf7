package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressBookTest {
    private static final Address ADDRESS = Address.parse("TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm");

    @Test
    void theWalletKeepsItThroughEveryChange() {
        AddressBook book = AddressBook.EMPTY.withLabel(ADDRESS, "=Café №1").withWatched(ADDRESS);
        Wallet wallet =
                Wallet.create(NetworkType.TESTNET, Hash.ZERO, new Mnemonic(Bytes.fromHex("00".repeat(32))))
                        .withBook(book)
                        .withNewAddress()
                        .withImported(Bytes.fromHex("02".repeat(32)))
                        .withoutPending(Hash.ZERO);

        Wallet read = WalletCodec.read(WalletCodec.write(wallet));

        assertThat(read).isEqualTo(wallet);
        assertThat(read.book()).isEqualTo(book);
        assertThat(read.book().label(ADDRESS)).contains("=Café №1");
    }

    @Test
    void whatIsTakenBackIsGone() {
        AddressBook book = AddressBook.EMPTY.withLabel(ADDRESS, "shop").withWatched(ADDRESS);

        assertThat(book.withWatched(ADDRESS).watched()).isEqualTo(List.of(ADDRESS));
        assertThat(book.withoutLabel(ADDRESS).withoutWatched(ADDRESS)).isEqualTo(AddressBook.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two\nlines", "\u001b[2J", "right\u202eleft"})
    void aLabelIsOneLineOfText(String label) {
        assertThatThrownBy(() -> AddressBook.EMPTY.withLabel(ADDRESS, label)).hasMessageContaining("one line");
    }
}
