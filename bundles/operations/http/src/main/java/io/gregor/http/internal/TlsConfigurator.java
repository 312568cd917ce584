package io.gregor.http.internal;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import java.security.SecureRandom;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Gives the JDK's server the engines of a supplier. The server keeps one {@code SSLContext} for good, but certificates
 * change. Immutable.
 */
final class TlsConfigurator extends HttpsConfigurator {
    private final Supplier<SSLEngine> engines;

    TlsConfigurator(Supplier<SSLEngine> engines) {
        super(new SSLContext(new OnlyEngines(engines), null, "TLS") {});
        this.engines = engines;
    }

    /** Without these parameters the server would reset the engine's client authentication. */
    @Override
    public void configure(HttpsParameters parameters) {
        parameters.setSSLParameters(engines.get().getSSLParameters());
    }

    private static final class OnlyEngines extends SSLContextSpi {
        private final Supplier<SSLEngine> engines;

        OnlyEngines(Supplier<SSLEngine> engines) {
            this.engines = engines;
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return engines.get();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return engines.get();
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            throw onlyEngines();
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            throw onlyEngines();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            throw onlyEngines();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            throw onlyEngines();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            throw onlyEngines();
        }

        private static UnsupportedOperationException onlyEngines() {
            return new UnsupportedOperationException("this context only creates engines");
        }
    }
}
