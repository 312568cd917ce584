package io.gregor.replication.internal.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.replication.internal.producer.Accounts.Account;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccountsTest {
    private final Accounts accounts = new Accounts();

    @Test
    void theLargestAccountStaysTheLargestWhenOneOfItsEntriesIsReplaced() {
        Account small = accounts.add("User:app", "small", false);
        accounts.add("User:app", "large", false);
        accounts.add("User:app", "large", false);

        Account large = accounts.add("User:app", "large", false);
        accounts.remove(large);

        assertThat(large.hasMost()).isTrue();
        assertThat(small.hasMost()).isFalse();
    }

    @Test
    void endlessAddressesOfAPrincipalShareAnAccount() {
        for (int i = 0; i < 3 * Accounts.MAX_ACCOUNTS; i++) {
            accounts.add("User:app", "address" + i, false);
        }

        Account principal = accounts.find(accounts.all(), "User:app");
        assertThat(accounts.size()).isEqualTo(Accounts.MAX_ACCOUNTS + 1);
        assertThat(accounts.find(principal, "next").hasMost()).isTrue();
        assertThat(accounts.find(principal, "address0").hasMost()).isFalse();
    }

    @Test
    void endlessPrincipalsShareAnAccountAndAllEndWithTheirEntries() {
        List<Account> charged = new ArrayList<>();
        for (int i = 0; i < 3 * Accounts.MAX_ACCOUNTS; i++) {
            charged.add(accounts.add("User:" + i, "address" + i, i % 2 == 0));
        }
        assertThat(accounts.size()).isEqualTo(Accounts.MAX_ACCOUNTS + 2);
        assertThat(accounts.largest(accounts.all()).name()).isEqualTo(Accounts.OTHERS);

        charged.forEach(accounts::remove);

        assertThat(accounts.size()).isZero();
        assertThat(accounts.all().entries()).isZero();
        assertThat(accounts.all().reserved()).isZero();
    }
}
