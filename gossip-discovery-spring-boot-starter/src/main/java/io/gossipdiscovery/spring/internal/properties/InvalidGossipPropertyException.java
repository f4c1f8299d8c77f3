package io.gossipdiscovery.spring.internal.properties;

import java.io.Serial;
import java.util.function.Supplier;

/**
 * Reports an invalid property, or a dependency that does not fit the application's setup. If it stops the start of an
 * application, Spring Boot shows the problem and the fix instead of a stack trace.
 */
public final class InvalidGossipPropertyException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    private final String fix;

    /**
     * Creates an exception that says what is wrong with a property and how to correct it.
     *
     * @param property full name of the property, or else the subject of the sentence
     * @param problem text that follows the name in the message, such as "is 0, which is not a port"
     * @param fix sentences that tell the user what to write instead
     */
    public InvalidGossipPropertyException(String property, String problem, String fix) {
        super(property + " " + problem);
        this.fix = fix;
    }

    /** Returns the sentences that tell the user what to change. */
    public String fix() {
        return fix;
    }

    /**
     * Calls the supplier and reports an {@link IllegalArgumentException} as an invalid property.
     *
     * @throws InvalidGossipPropertyException with the given property if a value is out of bounds
     */
    public static <T> T checked(String property, Supplier<T> creation) {
        try {
            return creation.get();
        } catch (IllegalArgumentException e) {
            throw new InvalidGossipPropertyException(
                    property,
                    "is invalid: " + e.getMessage(),
                    "Change it to a value within these bounds, or remove it to use the default.");
        }
    }
}
