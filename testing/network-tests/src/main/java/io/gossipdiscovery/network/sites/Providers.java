package io.gossipdiscovery.network.sites;

import java.io.IOException;
import java.io.OutputStream;

/**
 * The main class of a JVM with web servers that know nothing about discovery. The process ends at
 * the end of its input.
 */
final class Providers {
    private Providers() {}

    /** The arguments are the hosts of the web servers. */
    public static void main(String[] hosts) throws IOException {
        for (String host : hosts) {
            SiteProcess.serve(host, host);
        }
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }
}
