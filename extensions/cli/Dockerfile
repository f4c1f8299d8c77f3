# The image of the command line and its agent. In the root of the repository:
#   mvn -DskipTests -pl extensions/cli -am package
#   docker build --tag example/gossip:1 extensions/cli
# The base image needs Java 17 or later on its PATH.
ARG BASE_IMAGE=eclipse-temurin:17-jre
FROM ${BASE_IMAGE}

COPY target/gossip.jar /gossip.jar
USER 1000:1000

# Without performance data, the JVM writes no file, so the root file system can be read-only.
ENTRYPOINT ["java", "-Xmx192m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-jar", "/gossip.jar"]
CMD ["--help"]
