package io.gregor.replication.internal.producer;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How many entries the clients have added: one account for all, below it one for each principal, and below those one
 * for each address. An account exists while it has entries. Beyond {@link #MAX_ACCOUNTS}, further principals share an
 * account, and so do the further addresses of each principal. Guarded by the lock of {@link ProducerBudget}.
 */
final class Accounts {
    static final int MAX_ACCOUNTS = 20_000;

    /** The name of a shared account. */
    static final String OTHERS = "others";

    private static final int MAX_CLIENT_ID_LENGTH = 100;

    private final Account all = new Account("", null);
    private final Account empty = new Account("", null);
    private int size;

    /** The entries of all clients, of a principal, or of one of its addresses. */
    static final class Account {
        private final String name;
        private final @Nullable Account parent;
        private final Map<String, Account> parts = new HashMap<>();
        private String clientId = "";
        private long entries;
        private long reserved;
        private @Nullable Account largestPart;

        private Account(String name, @Nullable Account parent) {
            this.name = name;
            this.parent = parent;
        }

        String name() {
            return name;
        }

        /** The client id of the latest entry of an address. */
        String clientId() {
            return clientId;
        }

        void clientId(String latest) {
            clientId = latest.substring(0, Math.min(latest.length(), MAX_CLIENT_ID_LENGTH));
        }

        long entries() {
            return entries;
        }

        /** By how many entries it has grown since the broker reached its limit. */
        long reserved() {
            return reserved;
        }

        /** Whether no account beside it has more. Between a removal and {@link #rank}, a smaller one may claim that too. */
        boolean hasMost() {
            return parent != null && (parent.largestPart == null || entries >= parent.largestPart.entries);
        }
    }

    Account all() {
        return all;
    }

    /** The account that a principal, or an address of a principal, is charged to; an empty one if there is none yet. */
    Account find(Account parent, String name) {
        return parent.parts.getOrDefault(nameIn(parent, name), empty);
    }

    /** The part with most entries; an empty account if there is none. */
    Account largest(Account parent) {
        return parent.parts.values().stream()
                .max(Comparator.comparingLong(Account::entries))
                .orElse(empty);
    }

    private String nameIn(Account parent, String name) {
        return size < MAX_ACCOUNTS || parent.parts.containsKey(name) ? name : OTHERS;
    }

    /** Charges one entry, and returns the account of the address. */
    Account add(String principal, String address, boolean isFromReserve) {
        Account charged = open(open(all, principal), address);
        for (Account account = charged; account != null; account = account.parent) {
            account.entries++;
            account.reserved += isFromReserve ? 1 : 0;
            if (account.parent != null && account.hasMost()) {
                account.parent.largestPart = account;
            }
        }
        return charged;
    }

    private Account open(Account parent, String name) {
        return parent.parts.computeIfAbsent(nameIn(parent, name), absent -> {
            size++;
            return new Account(absent, parent);
        });
    }

    /** Takes one entry off the account of an address. Any of its entries returns one to the reserve. */
    void remove(Account charged) {
        int returned = charged.reserved > 0 ? 1 : 0;
        for (Account account = charged; account != null; account = account.parent) {
            account.entries--;
            account.reserved -= returned;
            if (account.entries == 0 && account.parent != null) {
                account.parent.parts.remove(account.name);
                size--;
            }
        }
    }

    /** Finds the largest accounts again, after removals. */
    void rank() {
        all.largestPart = largest(all);
        all.parts.values().forEach(principal -> principal.largestPart = largest(principal));
    }

    /** Makes the whole reserve available again. */
    void refillReserve() {
        refill(all);
    }

    private static void refill(Account account) {
        if (account.reserved > 0) {
            account.reserved = 0;
            account.parts.values().forEach(Accounts::refill);
        }
    }

    /** The number of accounts of principals and addresses. */
    int size() {
        return size;
    }
}
