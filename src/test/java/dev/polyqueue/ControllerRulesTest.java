package dev.polyqueue;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.CanBeAnnotated.Predicates.annotatedWith;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import dev.polyqueue.security.ApiAuthenticator;
import java.io.InputStream;
import java.util.Map;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** A controller's signature says what goes in and what comes out, and only Spring calls it. */
@AnalyzeClasses(packages = "dev.polyqueue", importOptions = ImportOption.DoNotIncludeTests.class)
class ControllerRulesTest {

    private static final DescribedPredicate<JavaClass> UNTYPED = resideInAnyPackage(
                    "jakarta.servlet..",
                    "org.springframework.web.context.request..",
                    "org.springframework.http.server..",
                    "tools.jackson..",
                    "org.w3c.dom..")
            .or(assignableTo(ApiRequest.class))
            .or(assignableTo(ApiResponse.class))
            .or(assignableTo(ApiCall.class))
            .or(assignableTo(Map.class))
            .or(assignableTo(InputStream.class))
            .or(name("byte"))
            .or(name("java.lang.Object"))
            .or(name("dev.polyqueue.api.mns.xml.XmlElement"));

    @ArchTest
    static final ArchRule CONTROLLERS_TAKE_AND_RETURN_NO_RAW_REQUEST_BYTES_MAP_OR_TREE = methods()
            .that()
            .areDeclaredInClassesThat()
            .areAnnotatedWith(ApiController.class)
            .should(new ArchCondition<>("have only typed parameters and results") {
                @Override
                public void check(JavaMethod method, ConditionEvents events) {
                    for (JavaClass type : method.getAllInvolvedRawTypes()) {
                        if (UNTYPED.test(type.getBaseComponentType())) {
                            events.add(SimpleConditionEvent.violated(
                                    method, method.getFullName() + " uses " + type.getName()));
                        }
                    }
                }
            });

    @ArchTest
    static final ArchRule ONLY_SPRING_CALLS_CONTROLLERS = noClasses()
            .that(not(belongTo(annotatedWith(ApiController.class))))
            .should()
            .accessTargetWhere(com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner(
                    annotatedWith(ApiController.class)));

    /** Rights, faults, metrics and the names in a response depend on the action. What runs does not. */
    @ArchTest
    static final ArchRule ONLY_THE_HANDLER_MAPPING_SELECTS_AN_OPERATION_BY_ITS_NAME = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "dev.polyqueue.platform.dispatch..", "dev.polyqueue.security..", "dev.polyqueue.admin.testtools..")
            .and(not(belongTo(assignableTo(ApiCall.class)
                    .or(assignableTo(ApiAuthenticator.class))
                    .or(annotatedWith(RestControllerAdvice.class)))))
            .should()
            .callMethodWhere(target(name("action")).and(target(owner(assignableTo(ApiCall.class)))));

    @ArchTest
    static final ArchRule CONTROLLERS_LEAVE_TRANSACTIONS_AND_THE_ENGINE_TO_SERVICES = noClasses()
            .that()
            .areAnnotatedWith(ApiController.class)
            .should()
            .dependOnClassesThat(assignableTo(Transactional.class)
                    .or(resideInAnyPackage("dev.polyqueue.engine..")
                            .and(JavaClass.Predicates.simpleNameEndingWith("Service"))));
}
