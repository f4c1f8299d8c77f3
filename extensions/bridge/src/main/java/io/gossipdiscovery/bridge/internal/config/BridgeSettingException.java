package io.gossipdiscovery.bridge.internal.config;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Thrown if a setting prevents a bridge or a site link from starting. The message names the setting
 * and the fix.
 */
public final class BridgeSettingException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Matches a setting name in a message template, such as {@code {token-file}}. It skips {@code
     * {service}}, which is not a setting but a placeholder that users write in an ingress address.
     */
    private static final Pattern SETTING = Pattern.compile("\\{(?!service})([a-z-]+)}");

    /** The message, with the name of each setting in braces. */
    private final String template;

    /**
     * Creates the exception.
     *
     * @param template the message, with the name of each setting in braces: {@code {token-file}}
     */
    public BridgeSettingException(String template) {
        super(format(template, name -> name));
        this.template = template;
    }

    /**
     * Returns the message with the settings spelled as the user has configured them.
     *
     * @param rename converts a setting name, for example from {@code token-file} to {@code
     *     --token-file}
     */
    public String getMessage(UnaryOperator<String> rename) {
        return format(template, rename);
    }

    private static String format(String template, UnaryOperator<String> rename) {
        return SETTING.matcher(template)
                .replaceAll(it -> Matcher.quoteReplacement(rename.apply(it.group(1))));
    }
}
