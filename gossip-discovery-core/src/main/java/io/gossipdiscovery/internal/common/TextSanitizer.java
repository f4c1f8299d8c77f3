package io.gossipdiscovery.internal.common;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Makes text from another member safe for logs and terminals. Without this, the member could forge
 * log lines or control the terminal. Thread-safe.
 */
public final class TextSanitizer {
    /** Maximum number of characters that {@link #of} keeps. It replaces the rest by three dots. */
    private static final int MAX_CHARS = 300;

    private TextSanitizer() {}

    /** Returns the value as one short, escaped line. Use it for arguments of log messages. */
    public static String of(@Nullable Object value) {
        String text = String.valueOf(value);
        return escape(text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "..." : text);
    }

    /**
     * Replaces line breaks, control characters and invisible characters by Unicode escapes, as in
     * Java and JSON. Keeps all other characters.
     */
    public static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int codePoint : text.codePoints().toArray()) {
            if (isPrintable(codePoint)) {
                escaped.appendCodePoint(codePoint);
            } else {
                for (char part : Character.toChars(codePoint)) {
                    escaped.append(String.format(Locale.ROOT, "\\u%04x", (int) part));
                }
            }
        }
        return escaped.toString();
    }

    /** Returns whether {@link #escape} would leave the text as it is. */
    public static boolean isPrintable(String text) {
        return text.codePoints().allMatch(TextSanitizer::isPrintable);
    }

    private static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> false;
            default -> true;
        };
    }
}
