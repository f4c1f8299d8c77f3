// Completes the SBOM of a module. The CycloneDX plugin reads only the POM, so it does not know what the jar contains.
// It also calls a library "required" if only an optional dependency needs it.

import groovy.json.JsonOutput
import groovy.json.JsonSlurper
import java.util.zip.ZipFile

File file = project.attachedArtifacts.find { it.classifier == 'cyclonedx' }?.file
if (file == null || project.packaging != 'jar') {
    return
}
def sbom = new JsonSlurper().parse(file, 'UTF-8')
String self = sbom.metadata.component.purl

// Java libraries are known by their Maven metadata, and scripts by their package URLs in THIRD-PARTY.txt.
List<Map> contained = []
new ZipFile(project.artifact.file).withCloseable { jar ->
    jar.entries().each { entry ->
        if (entry.name ==~ 'META-INF/maven/.*/pom.properties') {
            def pom = new Properties()
            pom.load(jar.getInputStream(entry))
            String purl = "pkg:maven/$pom.groupId/$pom.artifactId@$pom.version?type=jar"
            contained << [group: pom.groupId, name: pom.artifactId, version: pom.version, purl: purl]
        } else if (entry.name == 'META-INF/THIRD-PARTY.txt') {
            jar.getInputStream(entry).getText('UTF-8').eachMatch('pkg:npm/(\\S+)@(\\S+)') { purl, name, version ->
                contained << [name: name, version: version, purl: purl]
            }
        }
    }
}

contained.findAll { it.purl != self && it.purl !in sbom.components*.purl }.each { library ->
    sbom.components << [type: 'library', 'bom-ref': library.purl] + library
    sbom.dependencies.find { it.ref == self }.dependsOn << library.purl
    sbom.dependencies << [ref: library.purl, dependsOn: []]
}

// A library is required if the jar contains it, or if an application gets it together with the jar.
Set<String> passedOn = []
def passOn
passOn = { String purl ->
    if (passedOn.add(purl)) {
        sbom.dependencies.find { it.ref == purl }?.dependsOn?.each(passOn)
    }
}
project.dependencies.findAll { !it.isOptional() && it.scope in ['compile', 'runtime'] }.each { dependency ->
    passOn(sbom.components.find { it.group == dependency.groupId && it.name == dependency.artifactId }.purl)
}
sbom.components.each { it.scope = it.purl in passedOn || it.purl in contained*.purl ? 'required' : 'optional' }

file.setText(JsonOutput.prettyPrint(JsonOutput.toJson(sbom)), 'UTF-8')
