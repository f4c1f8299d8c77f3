package io.gossipdiscovery.network.sites;

/**
 * Something that a node knows from now on. A {@link SiteProcess} prints it as one line.
 *
 * @param nanos time on the monotonic clock, which all processes of a machine share
 * @param value an empty string if the topic no longer exists
 */
public record Fact(long nanos, String site, int node, String topic, String value) {
    static final String SEPARATOR = "\t";

    /** The topic whose value is the host of the last member that became suspect or dead. */
    public static final String SUSPECTED = "suspected";

    /** The topic whose value is the number of live members. */
    public static final String MEMBERS = "members";

    /** Returns the topic whose value is the state of another site, such as LINKED. */
    public static String state(String site) {
        return "state " + site;
    }

    /** Returns the topic whose value is the number of link nodes that reach another site. */
    public static String links(String site) {
        return "links " + site;
    }

    /** Returns the topic whose value says what is wrong with the link to another site. */
    public static String problems(String site) {
        return "problems " + site;
    }

    /** Returns the topic whose value has the sorted hosts of all instances of a service. */
    public static String listed(String service) {
        return "listed " + service;
    }

    /** Returns the topic whose value has the sorted hosts that get the calls to a service. */
    public static String called(String service) {
        return "called " + service;
    }

    String line() {
        return String.join(SEPARATOR, "" + nanos, site, "" + node, topic, value);
    }

    static Fact parse(String[] words) {
        return new Fact(Long.parseLong(words[0]), words[1], Integer.parseInt(words[2]), words[3], words[4]);
    }
}
