package io.gregor.shared.jmx;

/**
 * The attributes of the MBean of a key store or trust store; public because JMX requires it. Times are in milliseconds. Shared: any
 * thread.
 */
public interface CertificateMetrics {
    /** The time until the first certificate expires; negative if it has expired. */
    long getExpiresInMs();

    /** When the first certificate expires, since the epoch. */
    long getExpiresAtMs();

    /** When the store was read, since the epoch. */
    long getReadAtMs();

    /** The number of certificates in the store. */
    int getCertificates();

    /** Why a newer store is not used, or empty. */
    String getProblem();
}
