package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.processes.ChildProcess;
import java.nio.file.Path;
import java.util.List;

/** The PEM files of an authority, and of a valid and an expired certificate for the providers, each with its key. */
record Certificates(Path authority, Path valid, Path expired) {
    private static final String SCRIPT = """
            set -e
            cd "$1"
            key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
            openssl req -x509 $key -keyout authority.key -out authority.pem -subj /CN=authority
            openssl req $key -keyout provider.key -out provider.csr -subj /CN=provider \\
                -addext subjectAltName=IP:127.0.1.1,IP:127.0.1.2,IP:127.0.1.3
            sign() {
                openssl x509 -req -in provider.csr -CA authority.pem -CAkey authority.key -copy_extensions copy -days $1 -out $2
                cat provider.key >> $2
            }
            sign 1 valid.pem
            sign -1 expired.pem
            """;

    static Certificates create(Path directory) {
        ChildProcess.runOrFail("", List.of("sh", "-c", SCRIPT, "sh", directory.toString()));
        return new Certificates(
                directory.resolve("authority.pem"), directory.resolve("valid.pem"), directory.resolve("expired.pem"));
    }
}
