// Takes the changes that docs/reference/starter.md allows out of the API comparison.
// japicmp runs this script in the profile "release". ApiChecksIT tests it.

import japicmp.model.JApiChangeStatus
import japicmp.model.JApiCompatibilityChangeType

// Applications call the constructors of these records. All other records come only from us.
def createdByApplications = [
    'io.gossipdiscovery.model.Instance$Key',
    'io.gossipdiscovery.spring.events.QueryHandler',
]

for (type in jApiClasses) {
    def old = type.oldClass.orElse(null)
    if (old == null) {
        // A new type breaks nothing, but japicmp reports some that implement a generic interface.
        type.compatibilityChanges.clear()
        continue
    }

    // A record that we return may get a component, which replaces its constructor.
    if (old.classFile2.superclass == 'java.lang.Record' && !(old.name in createdByApplications)) {
        type.constructors.clear()
    }

    // An interface that only we implement may get a method. Those for applications are a @FunctionalInterface.
    if (old.isInterface() && !old.isAnnotation() && !old.hasAnnotation('java.lang.FunctionalInterface')) {
        type.methods.removeIf { it.changeStatus == JApiChangeStatus.NEW }
        type.compatibilityChanges.removeIf {
            it.type == JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE
        }
    }
}

return jApiClasses
