package io.gossipdiscovery.internal.transport.encryption;

import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.ShortBufferException;

/** Provides AES-GCM that wants a larger output buffer than it fills, like SunPKCS11. */
final class DemandingProvider extends Provider {
    static final String GCM = "AES/GCM/NoPadding";
    private static final long serialVersionUID = 1;

    /** Whether operations fail for a reason that has nothing to do with their input. */
    boolean isBroken;

    DemandingProvider() {
        super("Demanding", "1", "AES-GCM for tests");
        putService(new Service(this, "Cipher", GCM, Gcm.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
                try {
                    return new Gcm(Cipher.getInstance(GCM, "SunJCE"));
                } catch (GeneralSecurityException e) {
                    throw new NoSuchAlgorithmException(e);
                }
            }
        });
    }

    private final class Gcm extends CipherSpi {
        private final Cipher real;

        Gcm(Cipher real) {
            this.real = real;
        }

        @Override
        protected int engineGetOutputSize(int length) {
            return real.getOutputSize(length) + real.getBlockSize();
        }

        @Override
        protected byte[] engineDoFinal(byte[] in, int at, int length)
                throws IllegalBlockSizeException, BadPaddingException {
            return real.doFinal(in, at, length);
        }

        @Override
        protected int engineDoFinal(byte[] in, int at, int length, byte[] out, int outAt)
                throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
            if (out.length - outAt < engineGetOutputSize(length)) {
                throw new ShortBufferException();
            }
            return real.doFinal(in, at, length, out, outAt);
        }

        @Override
        protected void engineUpdateAAD(byte[] in, int at, int length) {
            real.updateAAD(in, at, length);
        }

        @Override
        protected void engineInit(int mode, Key key, AlgorithmParameterSpec spec, SecureRandom random)
                throws InvalidKeyException, InvalidAlgorithmParameterException {
            if (isBroken) {
                throw new InvalidKeyException("The token is full");
            }
            real.init(mode, key, spec, random);
        }

        @Override
        protected void engineInit(int mode, Key key, SecureRandom random) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void engineInit(int mode, Key key, AlgorithmParameters spec, SecureRandom random) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void engineSetMode(String mode) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void engineSetPadding(String padding) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected int engineGetBlockSize() {
            throw new UnsupportedOperationException();
        }

        @Override
        protected byte[] engineGetIV() {
            throw new UnsupportedOperationException();
        }

        @Override
        protected AlgorithmParameters engineGetParameters() {
            throw new UnsupportedOperationException();
        }

        @Override
        protected byte[] engineUpdate(byte[] in, int at, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected int engineUpdate(byte[] in, int at, int length, byte[] out, int outAt) {
            throw new UnsupportedOperationException();
        }
    }
}
