import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/**
 * English UI text for Raft: a caption (`.sentence`) and an explanation (`.why`) for each step, in the paper's terms.
 */
export const texts = {
  'raft.message.ForwardReply': 'Result',
  'raft.message.InstallSnapshotReply': 'Snapshot ack',
  'raft.message.AppendEntriesReply.refused': 'Rejected',
  'raft.message.AppendEntriesReply': 'Ack',
  'raft.message.RequestVoteReply.refused': 'Vote refused',
  'raft.message.RequestVoteReply': 'Vote',
  'raft.message.Forward': 'Forwarded request',
  'raft.message.AppendEntries': 'Append',
  'raft.message.RequestVote': 'Vote request',
  'raft.message.InstallSnapshot': 'Snapshot',
  'raft.message.TimeoutNow': 'Handover',
  'raft.message.AppendEntries.small': 'Heartbeat',
  'raft.strip': 'committed entry of term 1',
  'raft.start.sentence': '<n>{node}</n> starts as a follower and waits for a leader.',
  'raft.start.why': '<v>election timeout</v>= random({min}, {max}) = <b>{timeout}</b> ms; own term <b>{term}</b>',
  'raft.recover.sentence': '<n>{node}</n> restarted as a follower, with the state that was saved on its disk.',
  'raft.recover.why':
    '<v>own term</v>= <b>{term}</b>; its vote = <n>{votedFor}</n>; last index <b>{lastIndex}</b>; election timeout random({min}, {max}) = <b>{timeout}</b> ms',
  'raft.pre-election.sentence':
    '<n>{node}</n> heard from no leader for a whole election timeout, so it asks the others if they would vote for it.',
  'raft.pre-election.sentence_again':
    '<n>{node}</n> did not win a majority in time, so it asks the others again if they would vote for it.',
  'raft.pre-election.sentence_asked':
    '<n>{node}</n> was told to start an election. First it asks the others if they would vote for it.',
  'raft.pre-election.why': '<v>PreVote</v>= for term <b>{term}</b>; own term stays <b>{currentTerm}</b>',
  'raft.campaign-refused.sentence':
    '<n>{node}</n> does not start an election yet: it has just heard from a leader, whose lease may still be valid.',
  'raft.campaign-refused.sentence_recovered':
    '<n>{node}</n> does not start an election yet: a leader that it heard from before its restart may still hold a lease.',
  'raft.campaign-refused.why':
    '<v>last heard</v>= <b>{since}</b> ms ago < shortest election timeout = <b>{timeout}</b> ms',
  'raft.campaign-refused.why_recovered':
    '<v>restarted</v>= <b>{since}</b> ms ago < shortest election timeout = <b>{timeout}</b> ms',
  'raft.election.sentence':
    '<n>{node}</n> heard from no leader for a whole election timeout, so it became a candidate in term {term}.',
  'raft.election.sentence_again':
    '<n>{node}</n> did not win the election of term {was} in time, so it started a new one in term {term}.',
  'raft.election.sentence_asked':
    '<n>{node}</n> was told to start an election, so it became a candidate in term {term}.',
  'raft.election.sentence_pre-votes':
    'Enough servers would vote for <n>{node}</n>, so it became a candidate in term {term}.',
  'raft.election.sentence_transfer':
    'The leader told <n>{node}</n> to take over, so it at once became a candidate in term {term}.',
  'raft.election.why': '<v>own term</v>= {was} + 1 = <b>{term}</b>; its vote = <n>{node}</n>, itself',
  'raft.leader.sentence': '<n>{node}</n> was elected leader of term {term}.',
  'raft.leader.why': '<v>votes</v>= <b>{count}</b> of <b>{servers}</b> ≥ majority = <b>{majority}</b>',
  'raft.leader.why_joint':
    '<v>votes</v>= <b>{countOld}</b> of {serversOld} old and <b>{count}</b> of {servers} new voters; needed <b>{majorityOld}</b> and <b>{majority}</b>',
  'raft.leader.reached': 'A leader is elected',
  'raft.vote.sentence':
    '<n>{node}</n> voted for <n>{for}</n> in term {term}: the log of <n>{for}</n> is at least as up to date as its own.',
  'raft.vote.why':
    '<v>last entry (term, index)</v>= (<b>{lastLogTerm}</b>, <b>{lastLogIndex}</b>) ≥ own (<b>{lastTerm}</b>, <b>{lastIndex}</b>)',
  'raft.vote-again.sentence':
    '<n>{node}</n> had already voted for <n>{for}</n> in term {term}, and gave the same answer again.',
  'raft.vote-again.why':
    '<v>its vote</v>= <n>{votedFor}</n>; a request that comes twice is answered twice, and the vote counts once',
  'raft.pre-vote.sentence':
    '<n>{node}</n> granted <n>{for}</n> a pre-vote for term {term}. Its own term does not change.',
  'raft.pre-vote.why':
    '<v>last entry (term, index)</v>= (<b>{lastLogTerm}</b>, <b>{lastLogIndex}</b>) ≥ own (<b>{lastTerm}</b>, <b>{lastIndex}</b>)',
  'raft.vote-refused-term.sentence':
    '<n>{node}</n> refused to vote for <n>{for}</n>: the request is for term {term}, which is over.',
  'raft.vote-refused-term.why': '<v>term</v>= <b>{term}</b> < own term = <b>{currentTerm}</b>',
  'raft.vote-refused-voted.sentence':
    '<n>{node}</n> refused to vote for <n>{for}</n>: it has already voted for <n>{votedFor}</n> in term {term}.',
  'raft.vote-refused-voted.why': '<v>its vote</v>= <n>{votedFor}</n> ≠ <n>{for}</n>; a server has one vote per term',
  'raft.vote-refused-itself.sentence':
    '<n>{node}</n> refused to vote for <n>{for}</n>: it has already voted for itself in term {term}.',
  'raft.vote-refused-itself.why': '<v>its vote</v>= <n>{votedFor}</n> ≠ <n>{for}</n>; a server has one vote per term',
  'raft.vote-refused-log.sentence':
    '<n>{node}</n> refused to vote for <n>{for}</n>, because its own log is more up to date.',
  'raft.vote-refused-log.why':
    '<v>last entry (term, index)</v>= (<b>{lastLogTerm}</b>, <b>{lastLogIndex}</b>) < own (<b>{lastTerm}</b>, <b>{lastIndex}</b>)',
  'raft.vote-refused-leader.sentence':
    '<n>{node}</n> refused to vote for <n>{for}</n>, because it has just heard from a leader. Its term does not change.',
  'raft.vote-refused-leader.sentence_recovered':
    '<n>{node}</n> has just restarted and may have heard from a leader before, so it refused to vote for <n>{for}</n>.',
  'raft.vote-refused-leader.why':
    '<v>last heard</v>= <b>{since}</b> ms ago < shortest election timeout = <b>{timeout}</b> ms; own term stays <b>{currentTerm}</b>',
  'raft.vote-refused-leader.why_recovered':
    '<v>restarted</v>= <b>{since}</b> ms ago < shortest election timeout = <b>{timeout}</b> ms; own term stays <b>{currentTerm}</b>',
  'raft.vote-refused-leading.sentence':
    '<n>{node}</n> refused to vote for <n>{for}</n>: it is itself the leader of term {currentTerm}, and stays in that term.',
  'raft.vote-refused-leading.why': '<v>own term</v>= <b>{currentTerm}</b>; the request was for term <b>{term}</b>',
  'raft.vote-received.sentence': '<n>{node}</n> received the vote of <n>{from}</n>.',
  'raft.vote-received.why': '<v>votes</v>= <b>{count}</b> of <b>{servers}</b>; majority = <b>{majority}</b>',
  'raft.vote-received.why_joint':
    '<v>votes</v>= <b>{countOld}</b> of {serversOld} old and <b>{count}</b> of {servers} new voters; needed <b>{majorityOld}</b> and <b>{majority}</b>',
  'raft.pre-vote-received.sentence':
    '<n>{node}</n> received a pre-vote from <n>{from}</n>, which would vote for it in a real election.',
  'raft.pre-vote-received.why': '<v>PreVotes</v>= <b>{count}</b> of <b>{servers}</b>; majority = <b>{majority}</b>',
  'raft.pre-vote-received.why_joint':
    '<v>PreVotes</v>= <b>{countOld}</b> of {serversOld} old and <b>{count}</b> of {servers} new voters; needed <b>{majorityOld}</b> and <b>{majority}</b>',
  'raft.vote-denied.sentence': '<n>{node}</n> did not get the vote of <n>{from}</n>.',
  'raft.vote-denied.why': '<v>votes</v>= <b>{count}</b> of <b>{servers}</b>; majority = <b>{majority}</b>',
  'raft.vote-denied.why_joint':
    '<v>votes</v>= <b>{countOld}</b> of {serversOld} old and <b>{count}</b> of {servers} new voters; needed <b>{majorityOld}</b> and <b>{majority}</b>',
  'raft.vote-late.sentence': '<n>{from}</n> answered the vote request of <n>{node}</n> too late to count.',
  'raft.vote-late.sentence_behind':
    '<n>{node}</n> ignores a refusal from <n>{from}</n>, because it carries an earlier term than its own.',
  'raft.vote-late.why': '<v>term of the answer</v>= <b>{term}</b>',
  'raft.step-down.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that term {term} has begun, so it stepped down as leader.',
  'raft.step-down.why': '<v>own term</v>= <b>{was}</b> < <b>{term}</b>, so it becomes a follower in term {term}',
  'raft.give-up.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that term {term} has begun, so it stopped asking for votes.',
  'raft.give-up.why': '<v>own term</v>= <b>{was}</b> < <b>{term}</b>, so it becomes a follower in term {term}',
  'raft.term.sentence': '<n>{node}</n> learned from <n>{from}</n> that term {term} has begun, and moved on to it.',
  'raft.term.why': '<v>own term</v>= <b>{was}</b> < <b>{term}</b>; it has not voted in term {term} yet',
  'raft.quorum-lost.sentence':
    '<n>{node}</n> has not heard from a majority for a whole election timeout, so it stepped down as leader.',
  'raft.quorum-lost.sentence_joint':
    '<n>{node}</n> has not heard from both majorities for a whole election timeout, so it stepped down as leader.',
  'raft.quorum-lost.soon': '{node} steps down',
  'raft.quorum-lost.why':
    '<v>heard from</v>= <b>{count}</b> of <b>{servers}</b> in <b>{timeout}</b> ms, itself included; majority = <b>{majority}</b>',
  'raft.quorum-lost.why_joint':
    '<v>heard from</v>= <b>{countOld}</b> of {serversOld} old and <b>{count}</b> of {servers} new voters in {timeout} ms; needed <b>{majorityOld}</b> and <b>{majority}</b>',
  'raft.follow.sentence': '<n>{node}</n> heard from <n>{leader}</n>, the leader of term {term}, and now follows it.',
  'raft.follow.why': '<v>election timeout</v>= random({min}, {max}) = <b>{timeout}</b> ms',
  'raft.concede.sentence':
    '<n>{leader}</n> is the leader of term {term}, so <n>{node}</n> stopped asking for votes and became a follower.',
  'raft.concede.sentence_leader':
    '<n>{leader}</n> is also a leader of term {term}, so <n>{node}</n> stepped down and became a follower.',
  'raft.concede.why': '<v>election timeout</v>= random({min}, {max}) = <b>{timeout}</b> ms',
  'raft.heartbeat.sentence': '<n>{node}</n> heard from its leader <n>{leader}</n>, so it restarted its election timer.',
  'raft.heartbeat.why': '<v>election timeout</v>= random({min}, {max}) = <b>{timeout}</b> ms; term <b>{term}</b>',
  'raft.heartbeat-sent.sentence':
    '<n>{node}</n>, the leader of term {term}, sent its periodic heartbeat to the other servers.',
  'raft.heartbeat-sent.why': '<v>messages</v>= <b>{servers}</b>, every <b>{interval}</b> ms',
  'raft.propose.sentence': '<n>{node}</n> appended the request to its log as entry {index}.',
  'raft.propose.why':
    '<v>term</v>= <b>{term}</b>; committed when <b>{majority}</b> of <b>{servers}</b> servers store the entry',
  'raft.propose.why_joint':
    '<v>term</v>= <b>{term}</b>; committed when <b>{majorityOld}</b> of {serversOld} old and <b>{majority}</b> of {servers} new voters store the entry',
  'raft.propose-refused.sentence': '<n>{node}</n> cannot take the request: it is not the leader.',
  'raft.propose-refused.why': '<v>own term</v>= <b>{term}</b>; only the leader appends requests to its log',
  'raft.propose-refused-transfer.sentence':
    '<n>{node}</n> appends no requests to its log while it hands leadership over to <n>{to}</n>.',
  'raft.propose-refused-transfer.why': '<v>own term</v>= <b>{term}</b>; a new entry would delay the transfer',
  'raft.append.sentence':
    '<n>{node}</n> appended the entries from <n>{leader}</n>, because their logs match before the first new entry.',
  'raft.append.why':
    '<v>term at {prevLogIndex}</v>= <b>{prevLogTerm}</b> = leader’s; new entries <b>{count}</b>, up to <b>{last}</b>',
  'raft.append-known.sentence': '<n>{node}</n> already had the entries that <n>{leader}</n> sent.',
  'raft.append-known.why': '<v>entries</v>= <b>{count}</b>, up to <b>{last}</b>, all in the same terms',
  'raft.truncate.sentence':
    '<n>{node}</n> deleted its entries that conflict with the log of <n>{leader}</n>, and appended the leader’s entries.',
  'raft.truncate.sentence_stale':
    '<n>{node}</n> deleted all entries after those that <n>{leader}</n> sent, though none of them conflicted.',
  'raft.truncate.why':
    '<v>term at {first}</v>= <b>{mine}</b>, the leader sent <b>{term}</b>; deleted <b>{deleted}</b>, appended <b>{count}</b>',
  'raft.truncate.why_stale': '<v>deleted</v>= <b>{deleted}</b>, from {first} on; only entries that conflict should be',
  'raft.append-refused-term.sentence':
    '<n>{node}</n> rejected the AppendEntries from <n>{leader}</n>: the message is from an earlier term.',
  'raft.append-refused-term.why': '<v>term</v>= <b>{term}</b> < own term = <b>{currentTerm}</b>',
  'raft.append-refused-gap.sentence':
    '<n>{node}</n> rejected the AppendEntries from <n>{leader}</n>: its own log has no entry {prevLogIndex} yet.',
  'raft.append-refused-gap.why': '<v>entry before</v>= <b>{prevLogIndex}</b> > last index = <b>{lastIndex}</b>',
  'raft.append-refused-term-differs.sentence':
    '<n>{node}</n> rejected the AppendEntries from <n>{leader}</n>: its own entry {prevLogIndex} has a different term.',
  'raft.append-refused-term-differs.why':
    '<v>term at {prevLogIndex}</v>= <b>{mine}</b> ≠ leader’s = <b>{prevLogTerm}</b>; the leader can go back to <b>{conflictIndex}</b>',
  'raft.back-up.sentence':
    '<n>{node}</n> hears that <n>{from}</n> had rejected its entries, and tries again from entry {nextIndex}.',
  'raft.back-up.why':
    '<v>send from</v>= <b>{was}</b> − <b>{skipped}</b> = <b>{nextIndex}</b>, where the logs are compared next',
  'raft.matched.sentence': '<n>{from}</n> confirmed to <n>{node}</n> that their logs match up to entry {index}.',
  'raft.matched.why': '<v>same up to</v>= <b>{index}</b>, was <b>{was}</b>; last index <b>{lastIndex}</b>',
  'raft.answered.sentence':
    '<n>{from}</n> answered <n>{node}</n>. The answer confirms no further entry in the log of <n>{from}</n>.',
  'raft.answered.why': '<v>same up to</v>= <b>{index}</b>; term <b>{term}</b>',
  'raft.reply-late.sentence':
    '<n>{node}</n> received an outdated reply from <n>{from}</n>, which changes nothing in its log.',
  'raft.reply-late.why': '<v>term of the answer</v>= <b>{term}</b>; own term = <b>{currentTerm}</b>',
  'raft.reply-late.why_deposed': '<n>{node}</n> is no longer the leader',
  'raft.reply-late.why_earlier': 'it answers a message from before term <b>{currentTerm}</b>',
  'raft.reply-late.why_overtaken': '<n>{node}</n> already knows as much about the log of <n>{from}</n>',
  'raft.reply-late.why_removed': '<n>{from}</n> is not in the configuration',
  'raft.commit.sentence': '<n>{node}</n> committed entry {index}: it knows that {count} of {servers} servers store it.',
  'raft.commit.sentence_joint':
    '<n>{node}</n> committed entry {index}: a majority of the old and a majority of the new voters store it.',
  'raft.commit.why':
    '<v>majority</v>= <b>{majority}</b>; entry of term <b>{term}</b>, own term <b>{currentTerm}</b>; last commit was <b>{was}</b>',
  'raft.commit.why_joint':
    '<v>known to be on</v>= <b>{countOld}</b> of {serversOld} old and <b>{count}</b> of {servers} new voters; needed <b>{majorityOld}</b> and <b>{majority}</b>',
  'raft.commit-waits.sentence':
    'Enough servers store entry {index}, but <n>{node}</n> may not commit it yet: the entry is from an earlier term.',
  'raft.commit-waits.why':
    '<v>its term</v>= <b>{term}</b> < term now = <b>{currentTerm}</b>; a committed entry of term {currentTerm} commits it too',
  'raft.commit-waits.why_joint':
    '<v>its term</v>= <b>{term}</b> < term now = <b>{currentTerm}</b>; known to be on {countOld} of {serversOld} old and {count} of {servers} new voters',
  'raft.commit-learned.sentence':
    '<n>{node}</n> learned from <n>{leader}</n> that the entries up to {index} are committed.',
  'raft.commit-learned.why':
    '<v>last commit</v>= min(leader’s <b>{leaderCommit}</b>, last new entry <b>{verified}</b>) = <b>{index}</b>, was <b>{was}</b>',
  'raft.commit-learned.why_unclamped':
    '<v>last commit</v>= min(leader’s <b>{leaderCommit}</b>, last entry of its own log <b>{verified}</b>) = <b>{index}</b>, was <b>{was}</b>',
  'raft.apply.sentence': '<n>{node}</n> applied entry {index} to its state machine: {command}.',
  'raft.apply.why': '<v>applied</v>= <b>{index}</b>; the entry is of term <b>{term}</b>',
  'raft.synced.sentence':
    '<n>{node}</n> has synced its writes to disk, so it can send the messages that depend on them.',
  'raft.synced.why': '<v>sync</v>= <b>{delay}</b> ms; messages that waited <b>{messages}</b>',
  'raft.snapshot.sentence': '<n>{node}</n> compacted its log: a snapshot replaces all entries up to {index}.',
  'raft.snapshot.why':
    '<v>snapshot</v>= <b>{bytes}</b> {bytes:byte|bytes} for <b>{entries}</b> more {entries:entry|entries}, up to term <b>{term}</b>; entries left <b>{left}</b>',
  'raft.snapshot-needed.sentence':
    '<n>{node}</n> no longer has the entries that <n>{to}</n> needs next, so it sends its snapshot.',
  'raft.snapshot-needed.why':
    '<v>send from</v>= <b>{nextIndex}</b> ≤ end of snapshot = <b>{index}</b>; <b>{bytes}</b> bytes in chunks of <b>{chunk}</b>',
  'raft.snapshot-next.sentence':
    '<n>{to}</n> has received part of the snapshot, so <n>{node}</n> sends the next chunk.',
  'raft.snapshot-next.why':
    '<v>offset</v>= <b>{offset}</b> of <b>{bytes}</b> bytes, was <b>{was}</b>; snapshot up to entry <b>{index}</b>',
  'raft.snapshot-resume.sentence':
    '<n>{to}</n> is missing chunks of the snapshot, so <n>{node}</n> resends from the first missing one.',
  'raft.snapshot-resume.why':
    '<v>offset</v>= <b>{offset}</b> < <b>{was}</b>, of <b>{bytes}</b> bytes; snapshot up to entry <b>{index}</b>',
  'raft.snapshot-sent.sentence':
    '<n>{to}</n> has caught up to the snapshot, so <n>{node}</n> goes back to sending entries.',
  'raft.snapshot-sent.why':
    '<v>send from</v>= <b>{next}</b>; snapshot up to entry <b>{index}</b>; last entry <b>{lastIndex}</b>',
  'raft.snapshot-chunk.sentence':
    '<n>{node}</n> stored a chunk of the snapshot from <n>{leader}</n>, and waits for the rest.',
  'raft.snapshot-chunk.why':
    '<v>offset</v>= <b>{offset}</b> after <b>{bytes}</b> more {bytes:byte|bytes}; snapshot up to entry <b>{index}</b>',
  'raft.snapshot-gap.sentence':
    '<n>{node}</n> lacks an earlier chunk of the snapshot, and tells <n>{leader}</n> how many bytes it has.',
  'raft.snapshot-gap.why':
    '<v>offset</v>= <b>{offset}</b> > <b>{expected}</b> {expected:byte|bytes} received; snapshot up to entry <b>{index}</b>',
  'raft.snapshot-repeated.sentence':
    '<n>{node}</n> already has this chunk of the snapshot, and tells <n>{leader}</n> how many bytes it has.',
  'raft.snapshot-repeated.why':
    '<v>offset</v>= <b>{offset}</b> < <b>{expected}</b> {expected:byte|bytes} received; snapshot up to entry <b>{index}</b>',
  'raft.snapshot-older.sentence':
    '<n>{node}</n> is already receiving a newer snapshot, so it ignores this chunk of an older one.',
  'raft.snapshot-older.why': '<v>end of snapshot</v>= <b>{index}</b> < <b>{arriving}</b>, that of the newer one',
  'raft.snapshot-known.sentence':
    '<n>{node}</n> does not need the snapshot: it has already committed everything in it.',
  'raft.snapshot-known.why': '<v>end of snapshot</v>= <b>{index}</b> ≤ last commit = <b>{commitIndex}</b>',
  'raft.snapshot-refused-term.sentence':
    '<n>{node}</n> rejected a snapshot from <n>{leader}</n>: the message is from an earlier term.',
  'raft.snapshot-refused-term.why': '<v>term</v>= <b>{term}</b> < own term = <b>{currentTerm}</b>',
  'raft.snapshot-installed.sentence':
    '<n>{node}</n> installed the snapshot from <n>{leader}</n>: its state machine is now at entry {index}.',
  'raft.snapshot-installed.why':
    '<v>applied</v>= <b>{index}</b>, was <b>{was}</b>; the entry there has term <b>{term}</b>; entries kept after it <b>{kept}</b>',
  'raft.change-refused-follower.sentence':
    '<n>{node}</n> cannot change the cluster’s membership: it is not the leader.',
  'raft.change-refused-follower.why': '<v>own term</v>= <b>{term}</b>; only the leader appends a configuration',
  'raft.change-refused-busy.sentence': '<n>{node}</n> refused the membership change: another change is still pending.',
  'raft.change-refused-busy.why':
    '<v>one change at a time</v> from the catching up of its new servers until its last entry is committed',
  'raft.change-refused-transfer.sentence':
    '<n>{node}</n> refuses membership changes while it hands leadership over to <n>{to}</n>.',
  'raft.change-refused-transfer.why': '<v>own term</v>= <b>{term}</b>; a new entry would delay the transfer',
  'raft.change-refused-term.sentence':
    '<n>{node}</n> may not change the membership yet: no entry of its own term is committed.',
  'raft.change-refused-term.why':
    '<v>term at last commit {commitIndex}</v>= <b>{committedTerm}</b> ≠ own term = <b>{term}</b>',
  'raft.change-refused-same.sentence':
    '<n>{node}</n> refused the membership change: the configuration would stay the same.',
  'raft.change-refused-same.why':
    '<v>newest configuration</v> at index <b>{index}</b>; last commit = <b>{commitIndex}</b>',
  'raft.change-refused-nobody.sentence': '<n>{node}</n> refused the membership change: no voter would be left.',
  'raft.change-refused-nobody.why':
    '<v>newest configuration</v> at index <b>{index}</b>; last commit = <b>{commitIndex}</b>',
  'raft.change-refused-health.sentence':
    '<n>{node}</n> refused the membership change: with a voter out of reach, it could cost the majority.',
  'raft.change-refused-many.sentence':
    '<n>{node}</n> refused to change several voters at once, because two disjoint majorities could form.',
  'raft.change-refused-many.why':
    '<v>newest configuration</v> at index <b>{index}</b>; several at once need joint consensus',
  'raft.catch-up.sentence': '<n>{node}</n> brings the log of <n>{server}</n> up to date before making it a voter.',
  'raft.catch-up.why':
    '<v>round {round} of at most {rounds}</v> up to entry <b>{target}</b>; it has to take less than <b>{limit}</b> ms',
  'raft.caught-up.sentence': 'The log of <n>{server}</n> has caught up with that of <n>{node}</n>.',
  'raft.caught-up.why':
    '<v>round {round}</v> took <b>{took}</b> ms < shortest election timeout = <b>{limit}</b> ms; same up to <b>{matchIndex}</b> of <b>{lastIndex}</b>',
  'raft.catch-up-failed.sentence':
    '<n>{server}</n> did not catch up in time, so <n>{node}</n> abandons the membership change.',
  'raft.catch-up-failed.why':
    '<v>round {round} of {rounds}</v> has taken <b>{took}</b> ms; it has to take less than <b>{limit}</b> ms',
  'raft.configuration.sentence': '<n>{node}</n> appended a new configuration, and uses it from now on.',
  'raft.configuration.sentence_later':
    '<n>{node}</n> appended a new configuration, but will use it only once it is committed.',
  'raft.configuration.why':
    '<v>voters</v>= {voters}; majority = <b>{majority}</b> of <b>{servers}</b>; entry <b>{index}</b>, term <b>{term}</b>',
  'raft.joint.sentence':
    '<n>{node}</n> appended C_old,new: from now on, decisions need a majority of the old and of the new voters.',
  'raft.joint.sentence_later':
    '<n>{node}</n> appended C_old,new, but will require both majorities only once that entry is committed.',
  'raft.joint.why':
    '<v>majorities</v>= <b>{majorityOld}</b> of {votersOld}, and <b>{majority}</b> of {voters}; entry <b>{index}</b>, term <b>{term}</b>',
  'raft.configuration-used.sentence': '<n>{node}</n> has a new configuration in its log, and uses it from now on.',
  'raft.configuration-used.why':
    '<v>voters</v>= {voters}; majority = <b>{majority}</b> of <b>{servers}</b>; at index <b>{index}</b>, was <b>{was}</b>',
  'raft.joint-used.sentence':
    '<n>{node}</n> has C_old,new in its log: from now on, it requires a majority of the old and of the new voters.',
  'raft.joint-used.why':
    '<v>majorities</v>= <b>{majorityOld}</b> of {votersOld}, and <b>{majority}</b> of {voters}; at index <b>{index}</b>, was <b>{was}</b>',
  'raft.configuration-back.sentence':
    '<n>{node}</n> deleted the entry with its newest configuration, so it returns to the previous configuration.',
  'raft.configuration-back.why':
    '<v>voters</v>= {voters}; majority = <b>{majority}</b> of <b>{servers}</b>; at index <b>{index}</b>, was <b>{was}</b>',
  'raft.removed.sentence': '<n>{node}</n> is not part of the configuration that is now committed, so it steps down.',
  'raft.removed.why':
    '<v>C_new</v>= entry <b>{index}</b>, now committed, with <b>{servers}</b> {servers:voter|voters}; term <b>{term}</b>',
  'raft.transfer.sentence':
    '<n>{node}</n> hands leadership over to <n>{to}</n>, and appends no requests to its log until that is done.',
  'raft.transfer.why':
    '<v>behind</v>= <b>{lastIndex}</b> − <b>{matchIndex}</b> = <b>{behind}</b> {behind:entry|entries}; given up after <b>{limit}</b> ms',
  'raft.transfer-refused.sentence':
    '<n>{node}</n> is not the leader, so it cannot hand leadership over to <n>{to}</n>.',
  'raft.transfer-refused.sentence_busy':
    '<n>{node}</n> is already handing leadership over, so it refuses a second transfer, to <n>{to}</n>.',
  'raft.transfer-refused.sentence_target':
    '<n>{node}</n> cannot hand leadership over to <n>{to}</n>: only another voter can take it.',
  'raft.transfer-refused.why': '<v>own term</v>= <b>{term}</b>; nothing changes',
  'raft.timeout-now-sent.sentence':
    '<n>{to}</n> has the whole log of <n>{node}</n>, so <n>{node}</n> tells it to start an election at once.',
  'raft.timeout-now-sent.why': '<v>same up to</v>= <b>{lastIndex}</b> = last entry; term <b>{term}</b>',
  'raft.timeout-now-late.sentence':
    '<n>{from}</n> told <n>{node}</n> to start an election, but the message came too late.',
  'raft.timeout-now-late.sentence_no-voter':
    '<n>{from}</n> told <n>{node}</n> to start an election, but <n>{node}</n> is not a voter.',
  'raft.timeout-now-late.why': '<v>term of the message</v>= <b>{term}</b>; own term = <b>{currentTerm}</b>',
  'raft.transfer-aborted.sentence':
    '<n>{to}</n> did not take over in time, so <n>{node}</n> aborts the transfer and stays leader.',
  'raft.transfer-aborted.why': '<v>waited</v>= <b>{limit}</b> ms, the longest election timeout; term <b>{term}</b>',
  'raft.stop-unanswered.sentence': '<n>{node}</n> has heard of no new leader, and shuts down all the same.',
  'raft.stop-unanswered.why': '<v>waited</v>= <b>{limit}</b> ms',
  'raft.forward.sentence': '<n>{node}</n> forwards the request to its leader <n>{leader}</n>.',
  'raft.forward.sentence_read': '<n>{node}</n> asks its leader <n>{leader}</n> for a read index.',
  'raft.forward.why': '<v>own term</v>= <b>{term}</b>; as in etcd, any server takes requests',
  'raft.forward-waits.sentence': '<n>{node}</n> knows no leader, so the request waits for one.',
  'raft.forward-waits.why': '<v>own term</v>= <b>{term}</b>; no leader is known in it',
  'raft.forward-answered.sentence': '<n>{leader}</n> has appended the request that <n>{node}</n> forwarded.',
  'raft.forward-answered.sentence_read':
    '<n>{node}</n> got the read index from <n>{leader}</n>, and answers once it has applied that entry.',
  'raft.forward-answered.why': '<v>index</v>= <b>{index}</b>',
  'raft.stalled.sentence':
    '<n>{node}</n> gets nothing from <n>{from}</n>: the way back is cut, so their TCP connection stalls.',
  'raft.stalled.why': '<v>acknowledgements</v>do not reach {from}',
  'raft.timer.stop.next': '{node} stops waiting for a successor',
  'raft.read-refused.sentence': '<n>{node}</n> cannot answer the read: it is not the leader.',
  'raft.read-refused.why': '<v>own term</v>= <b>{term}</b>; its own state may be out of date',
  'raft.read-waits.sentence': '<n>{node}</n> delays the read: it does not know yet which entries are committed.',
  'raft.read-waits.why': '<v>term at last commit {commitIndex}</v>= <b>{committedTerm}</b> ≠ own term = <b>{term}</b>',
  'raft.read-index.sentence':
    '<n>{node}</n> records its commit index for the read, and sends heartbeats to confirm that it is still the leader.',
  'raft.read-index.why':
    '<v>read index</v>= last commit = <b>{index}</b>; round <b>{round}</b> needs answers of <b>{majority}</b> of <b>{servers}</b>, itself included',
  'raft.read-index.why_joint':
    '<v>read index</v>= last commit = <b>{index}</b>; round <b>{round}</b> needs answers of {majorityOld} of {serversOld} old and {majority} of {servers} new voters',
  'raft.read.sentence':
    '<n>{node}</n> may answer the read: enough servers have confirmed that it was still the leader.',
  'raft.read.why':
    '<v>round {round}</v> answered by <b>{count}</b> of <b>{servers}</b>, itself included; applied = <b>{lastApplied}</b> ≥ read index = <b>{index}</b>',
  'raft.read.why_joint':
    '<v>round {round}</v> answered by <b>{countOld}</b> of {serversOld} old and <b>{count}</b> of {servers} new voters; applied = {lastApplied} ≥ read index = {index}',
  'raft.read-lease.sentence':
    '<n>{node}</n> may answer the read without asking the others: by its own clock, its lease is still valid.',
  'raft.read-lease.why':
    '<v>lease</v>= <b>{left}</b> ms left; it lasts an election timeout of <b>{timeout}</b> ms, less {drift}% for clock drift; read index <b>{index}</b>',
  'raft.read-asked.sentence': '<n>{node}</n> is asked for the value of x.',
  'raft.read-asked.why': '<v>read</v>adds no entry to the log',
  'raft.read-value.sentence': '<n>{node}</n> answers the read: x = <b>{value}</b>.',
  'raft.read-value.sentence_unset': '<n>{node}</n> answers the read: x has no value yet.',
  'raft.read-value.sentence_snapshot': '<n>{node}</n> answers the read from its snapshot.',
  'raft.read-value.why': '<v>as of</v>its applied entry <b>{index}</b>',
  'raft.read-failed.sentence': '<n>{node}</n> gives the read up.',
  'raft.read-failed.why': '<v>read</v>needs a leader that a majority confirms',

  'raft.says.voted': 'voted for {node}',
  'raft.says.alone': 'hears from no majority',
  'raft.says.votes': '{count} of {servers} votes',
  'raft.says.votes_joint': '{countOld} of {serversOld} old, {count} of {servers} new votes',
  'raft.says.pre-votes': '{count} of {servers} pre-votes',
  'raft.says.pre-votes_joint': 'pre-votes: {countOld} of {serversOld} old, {count} of {servers} new',
  'role.pre-candidate': 'Pre-candidate',
  'raft.two-leaders': 'Have two leaders elected in one term.',
  'raft.two-leaders.answer':
    'Cuts, delays and crashes cannot do it: a leader needs a majority, any two majorities share a server, and that server votes once per term. Two leaders at the same time are possible, but in different terms. Two in one term require lost disks or a rule turned off. For instance, crash every server so that it loses its disk, and restart them all. As soon as they run, ask one that was not the leader of term 1 to start an election.',

  'ask.propose': 'Propose a command',
  'ask.campaign': 'Start an election now',
  'ask.transfer': 'Hand leadership over',
  'ask.add-server': 'Add to the voters',
  'ask.remove-server': 'Take out of the voters',
  'ask.field.data': 'command',
  'ask.field.to': 'to',
  'ask.field.server': 'server',

  'raft.panel.state': 'State',
  'raft.panel.log': 'Log',
  'raft.panel.log.size': 'entries: {entries}',
  'raft.panel.progress': 'The other servers',
  'raft.panel.votes': 'Votes',
  'raft.column.server': 'Server',
  'raft.column.next-index': 'next index',
  'raft.column.match-index': 'match index',
  'raft.column.snapshot': 'snapshot (bytes)',
  'raft.column.vote': 'vote',

  'raft.timer.election.next': 'the election timeout of {node} elapses',
  'raft.timer.sync.next': '{node} finishes writing to its disk',
  'raft.timer.heartbeat.next': '{node} sends a heartbeat',

  'invariant.raft.election-safety': 'At most one leader per term',
  'invariant.raft.election-safety.violated': 'Two leaders in one term',
  'invariant.raft.election-safety.broken':
    '<n>{node}</n> was elected in term {term}, in which <n>{other}</n> had already been elected.',
  'invariant.raft.one-vote-a-term': 'One vote per server and term',
  'invariant.raft.one-vote-a-term.violated': 'A server voted twice in a term',
  'invariant.raft.one-vote-a-term.broken':
    '<n>{node}</n> voted twice in term {term}: for <n>{first}</n>, and then for <n>{second}</n>.',
  'invariant.raft.term-monotonic': 'Terms never go back',
  'invariant.raft.term-monotonic.violated': 'A term went back',
  'invariant.raft.term-monotonic.broken': '<n>{node}</n> went back from term {was} to term {term}.',
  'invariant.raft.commit-monotonic': 'A running server’s commit index never goes back, nor past its log',
  'invariant.raft.commit-monotonic.violated': 'A commit index went back, or past the log',
  'invariant.raft.commit-monotonic.broken': 'The commit index of <n>{node}</n> went back from {was} to {index}.',
  'invariant.raft.commit-monotonic.broken_beyond':
    'The commit index of <n>{node}</n> is {index}, but its log ends at {was}.',
  'invariant.raft.leader-append-only': 'A leader only appends to its log',
  'invariant.raft.leader-append-only.violated': 'A leader overwrote its log',
  'invariant.raft.leader-append-only.broken':
    '<n>{node}</n> is the leader of term {term}, but deleted or overwrote its own entry {index}.',
  'invariant.raft.log-matching': 'Logs with the same entry are identical up to it',
  'invariant.raft.log-matching.violated': 'Logs differ before a common entry',
  'invariant.raft.log-matching.broken':
    '<n>{node}</n> and <n>{other}</n> both have entry {index} of term {term}, but their logs differ at or before it.',
  'invariant.raft.leader-completeness': 'A leader has every entry committed before its term',
  'invariant.raft.leader-completeness.violated': 'A leader lacks a committed entry',
  'invariant.raft.leader-completeness.broken':
    '<n>{node}</n> is the leader of term {term}, but lacks the committed entry {index} of term {entryTerm}.',
  'invariant.raft.state-machine-safety': 'All servers apply the same entry at each index',
  'invariant.raft.state-machine-safety.violated': 'Servers applied different entries',
  'invariant.raft.state-machine-safety.broken':
    'At index {index}, <n>{node}</n> applied an entry of term {term}, but <n>{other}</n> applied a different one, of term {otherTerm}.',
  'invariant.raft.commit-replicated': 'An entry is on a majority when it is committed',
  'invariant.raft.commit-replicated.violated': 'A committed entry is on no majority',
  'invariant.raft.commit-replicated.broken':
    '<n>{node}</n> committed entry {index}, which is stored on at most {holding} of {servers} servers; a majority is {majority}.',
  'invariant.raft.followers-catch-up': 'A follower that answers its leader catches up',
  'invariant.raft.followers-catch-up.violated': 'A follower does not catch up',
  'invariant.raft.followers-catch-up.broken':
    '<n>{node}</n> has answered its leader <n>{leader}</n> {answers} times, but its log still matches only up to {index} of {lastIndex}.',
  'invariant.raft.lease-holds': 'No newer leader exists while a leader answers from its lease',
  'invariant.raft.lease-holds.violated': 'A deposed leader used its lease',
  'invariant.raft.lease-holds.broken':
    '<n>{node}</n> answered a read under its lease from term {term}, although <n>{leader}</n> had been elected in term {newest}.',

  'raft.quorum.holders': 'Entry {index}: at {count} of {all}',
  'raft.quorum.committed': 'Entry {index}: at {count} of {all}, committed',
  'raft.quorum.held': 'Before the vote, {count} of {all} had entry {index}',
  'raft.quorum.voters': '{count} of {all} voted for {node}',
  'raft.quorum.leader': 'leader of term {term}',
  'raft.quorum.candidate': 'candidate, term {term}',
  'raft.quorum.has': 'entry {index}',
  'raft.quorum.lacks': 'lacks {index}',
  'raft.quorum.log': 'log: {index}',
  'raft.quorum.refuses': 'refuses',
  'metric.leaderElections': 'Leaders elected',
  'metric.electionTimeMeanMs': 'Election time (ms)',
  'metric.electionTimeMeanMs.scope': 'mean of wins',
  'metric.electionTimeMeanMs.how': 'The mean time from candidate to leader. ',
  'metric.entriesCommitted': 'Log entries committed',
  'metric.commitsPerSecond': 'Raft commits per second',
  'metric.voteRequestsSent': 'Vote requests sent',
  'metric.entryMessagesSent': 'Messages with entries sent',
  'metric.heartbeatsSent': 'Raft heartbeats sent',
  'metric.snapshotChunksSent': 'Snapshot chunks sent',
  'metric.raftRepliesSent': 'Raft replies sent',
  'metric.raftBytesSent': 'Bytes sent by Raft',

  'raft.timer.transfer.next': '{node} gives up the transfer of leadership',
  'rule.vote-not-persisted': 'A vote is stored before it is answered',
  'rule.term-not-persisted': 'A term is stored before it is answered',
  'rule.commit-old-terms': 'A leader commits only entries of its own term by counting (the Figure 8 rule)',
  'rule.truncate-on-stale-append': 'Entries are deleted only where they conflict with the leader’s',
  'rule.commit-unclamped': 'A follower commits no further than the last entry it was sent',
  'rule.partial-snapshot-kept': 'A new leader’s snapshot replaces the part that came from another',
  'rule.configuration-at-commit': 'A server uses the newest configuration in its log, committed or not',
  'rule.change-before-own-commit': 'A leader changes members only after an entry of its own term is committed',
  'rule.promise-ends-with-term': 'A server that has just heard from a leader does not vote, even in a newer term',
  'rule.lease-ignores-drift': 'A lease is shortened by the drift of the clocks',
  'setting.preVote.true.short': 'PreVote on',
  'setting.preVote.false.short': 'PreVote off',
} as const satisfies Captions<'raft'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
