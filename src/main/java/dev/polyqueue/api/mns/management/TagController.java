package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.management.web.Actions;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import org.springframework.web.bind.annotation.RequestMapping;

/**
 * The actions on tags (contract section 4).
 *
 * @see <a href="https://api.alibabacloud.com/document/Mns-open/2022-01-19/overview">Mns-open API Reference</a>
 */
@ApiController(Api.MNS)
@Actions
@Tag(name = "Tags", description = "Label queues and topics")
class TagController {

    private final TagService tags;

    TagController(TagService tags) {
        this.tags = tags;
    }

    /** Add tags. Overwrites existing tags with the same keys. Either all resources change or none do. */
    @RequestMapping("/TagResources")
    Acknowledgement tagResources(
            MnsCaller caller, @Valid ResourcesRequest resources, @Valid TagResourcesRequest request) {
        tags.add(caller, resources, request);
        return Acknowledgement.OK;
    }

    /** Remove tags. Keys that a resource does not have are ignored. Either all resources change or none do. */
    @RequestMapping("/UntagResources")
    Acknowledgement untagResources(
            MnsCaller caller, @Valid ResourcesRequest resources, @Valid UntagResourcesRequest request) {
        tags.remove(caller, resources, request);
        return Acknowledgement.OK;
    }
}
