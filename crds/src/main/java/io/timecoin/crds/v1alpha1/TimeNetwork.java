package io.timecoin.crds.v1alpha1;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.io.Serial;

/** The custom resource for a network of TIME Coin masternodes, with its desired spec and observed status. */
@Group("time-coin.io")
@Version("v1alpha1")
@ShortNames("tnet")
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "VERSION", jsonPath = ".status.version", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "NODES",
        jsonPath = ".status.masternodes.summary",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "HANDSHAKES",
        jsonPath = ".status.connections.summary",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "HEIGHT",
        jsonPath = ".status.chain.height",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "ROLLOUT",
        jsonPath = ".status.rollout.summary",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "TARGET",
        jsonPath = ".status.rollout.image",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "AGE",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "IMAGE",
        jsonPath = ".spec.image",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "QUORUM",
        jsonPath = ".status.chain.quorum",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
@AdditionalPrinterColumn(
        name = "JOIN",
        jsonPath = ".status.chain.join",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
        message =
                "metadata.name must be lower-case letters, digits and '-', begin with a letter and not end with '-': Services are named after it")
@ValidationRule(
        value =
                "self.spec.masternodes.all(p, size(self.metadata.name) + size(p.name) + size(string(p.replicas)) + 2 <= 52)",
        message =
                "<metadata.name>-<pool>-<number> names a StatefulSet and may have 52 characters at most: shorten metadata.name or the pool's name")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (has(self.spec.chain.join) == has(oldSelf.spec.chain.join) && (!has(self.spec.chain.join) || self.spec.chain.join.genesisHash == oldSelf.spec.chain.join.genesisHash))",
        fieldPath = ".spec.chain.join",
        message = "the chain of a network cannot change: create another network to join another chain")
// Closed and Endorsed are what an omitted admission can mean, so they may be written out or left out.
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (has(self.spec.chain.admission) ? (has(oldSelf.spec.chain.admission) ? self.spec.chain.admission == oldSelf.spec.chain.admission : self.spec.chain.admission in ['Closed', 'Endorsed']) : (!has(oldSelf.spec.chain.admission) || oldSelf.spec.chain.admission in ['Closed', 'Endorsed']))",
        fieldPath = ".spec.chain.admission",
        message = "admission cannot change once the network exists")
@ValidationRule(
        value = TimeNetwork.CORRECTABLE + " || (self.spec.chain.network == oldSelf.spec.chain.network)",
        fieldPath = ".spec.chain.network",
        message = "network cannot change once the network exists")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (duration(self.spec.chain.blockInterval.replace(' ', '')) == duration(oldSelf.spec.chain.blockInterval.replace(' ', '')))",
        fieldPath = ".spec.chain.blockInterval",
        message = "blockInterval cannot change once the network exists")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (has(self.spec.chain.genesisTime) == has(oldSelf.spec.chain.genesisTime) && (!has(self.spec.chain.genesisTime) || self.spec.chain.genesisTime == oldSelf.spec.chain.genesisTime))",
        fieldPath = ".spec.chain.genesisTime",
        message = "genesisTime cannot change once the network exists")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || ((has(self.spec.chain.allocations) ? self.spec.chain.allocations : []) == (has(oldSelf.spec.chain.allocations) ? oldSelf.spec.chain.allocations : []))",
        fieldPath = ".spec.chain.allocations",
        message = "allocations cannot change once the network exists")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (has(self.spec.chain.fundingSecret) == has(oldSelf.spec.chain.fundingSecret) && (!has(self.spec.chain.fundingSecret) || self.spec.chain.fundingSecret == oldSelf.spec.chain.fundingSecret))",
        fieldPath = ".spec.chain.fundingSecret",
        message = "fundingSecret cannot change once the network exists")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (oldSelf.spec.masternodes.all(o, self.spec.masternodes.all(p, p.name != o.name || p.tier == o.tier)))",
        fieldPath = ".spec.masternodes",
        message = "tier of a pool cannot change: its collateral is on the chain; add a pool and shrink this one")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (oldSelf.spec.masternodes.all(o, self.spec.masternodes.all(p, p.name != o.name || (has(p.rewardAddress) == has(o.rewardAddress) && (!has(p.rewardAddress) || p.rewardAddress == o.rewardAddress)))))",
        fieldPath = ".spec.masternodes",
        message =
                "rewardAddress of a pool cannot change: its masternodes are registered on the chain with it; add a pool with the new address and shrink this one")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (oldSelf.spec.masternodes.all(o, self.spec.masternodes.all(p, p.name != o.name || (has(p.collateralAddress) == has(o.collateralAddress) && (!has(p.collateralAddress) || p.collateralAddress == o.collateralAddress)))))",
        fieldPath = ".spec.masternodes",
        message =
                "collateralAddress of a pool cannot be added, changed or removed: the chain has the owner of its collateral; add a pool with the new address and shrink this one")
@ValidationRule(
        value =
                TimeNetwork.CORRECTABLE
                        + " || (oldSelf.spec.masternodes.all(o, self.spec.masternodes.all(p, p.name != o.name || (has(p.storage.storageClassName) == has(o.storage.storageClassName) && (!has(p.storage.storageClassName) || p.storage.storageClassName == o.storage.storageClassName)))))",
        fieldPath = ".spec.masternodes",
        message = "storageClassName of a pool cannot change: add a pool with the new class and shrink this one")
public class TimeNetwork extends CustomResource<TimeNetworkSpec, TimeNetworkStatus> implements Namespaced {

    /** Lifts the rules for immutable fields. They stand here, because a rule of the spec cannot read the status. */
    static final String CORRECTABLE =
            "(has(oldSelf.status) && has(oldSelf.status.correctable) && oldSelf.status.correctable)";

    @Serial private static final long serialVersionUID = 1L;
}
