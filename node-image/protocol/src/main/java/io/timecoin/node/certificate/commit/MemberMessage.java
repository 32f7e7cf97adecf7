package io.timecoin.node.certificate.commit;

/** A consensus message that voters exchange to decide a height. */
public sealed interface MemberMessage permits Proposal, Vote, CommitCertificate {
    long height();

    int round();
}
