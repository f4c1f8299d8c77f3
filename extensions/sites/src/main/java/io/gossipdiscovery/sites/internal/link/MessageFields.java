package io.gossipdiscovery.sites.internal.link;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes and reads the fields of a link's messages. See docs/reference/wire-format.md. */
final class MessageFields {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Writes a number in big-endian order, using the given number of bytes. */
    MessageFields number(long value, int bytes) {
        for (int i = bytes - 1; i >= 0; i--) {
            out.write((int) (value >>> 8 * i));
        }
        return this;
    }

    MessageFields flag(boolean value) {
        return number(value ? 1 : 0, 1);
    }

    MessageFields bytes(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    MessageFields text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return number(bytes.length, 2).bytes(bytes);
    }

    MessageFields texts(List<String> texts) {
        number(texts.size(), 2);
        texts.forEach(this::text);
        return this;
    }

    byte[] toBytes() {
        return out.toByteArray();
    }

    /**
     * Decodes a message with the given function. Throws an {@link IllegalArgumentException} if the
     * message is truncated.
     */
    static <T> T read(byte[] bytes, Function<ByteBuffer, T> reader) {
        try {
            return reader.apply(ByteBuffer.wrap(bytes));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the message ends too early");
        }
    }

    static byte[] bytes(ByteBuffer in, int length) {
        check(length >= 0 && length <= in.remaining());
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    static String text(ByteBuffer in) {
        return new String(bytes(in, in.getChar()), StandardCharsets.UTF_8);
    }

    static List<String> texts(ByteBuffer in, int max) {
        int count = in.getChar();
        check(count <= max);
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            texts.add(text(in));
        }
        return List.copyOf(texts);
    }

    static void check(boolean isValid) {
        if (!isValid) {
            throw new IllegalArgumentException("a field is out of range");
        }
    }
}
