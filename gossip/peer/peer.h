// Peer: the gossip state machine of one node: links, pushes, offers, repair.
//
// Shape    events of links in, Output out; documents and log rows change through the Repository in
//          the transaction of the moment. What one batch has for a peer leaves as one sealed frame
//          at batch_end(), after the commit: an acknowledgement means "durable here".
//          Of two peers the one with the smaller public key dials; where there is a roster, the
//          other one, too, if it hears nothing: it may be unknown there. Peers are those of the
//          configuration and of the roster (gossip/peer/roster.cc), which may change at any time.
// Size     kUnprovenMax links whose key is not proven, joiners' included. For each link:
//          kFragmentBytesMax of fragments on their way in, kAnswerWindow of answers on their way
//          out, kParkedMax pushes of kParkedBytesMax that wait for another peer's.
// Errors   a peer that breaks a rule loses its link, with a Notice that says why; nothing of the
//          frame that broke it is stored beyond what came before in that same batch.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/base/rng.h"
#include "crdt/codec/codec.h"
#include "crdt/codec/compact_names.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/address_book.h"
#include "gossip/peer/link.h"
#include "gossip/peer/repeats.h"
#include "gossip/peer/seed_schedule.h"
#include "gossip/peer/status.h"
#include "gossip/protocol/config.h"
#include "gossip/protocol/output.h"
#include "gossip/roster/join.h"
#include "gossip/roster/roster.h"
#include "gossip/swim/duty.h"
#include "gossip/swim/membership.h"
#include "gossip/swim/readiness.h"
#include "gossip/sync/comparer.h"
#include "gossip/sync/unshared.h"

namespace gossip {

// What both ends of a link must hold the same: peers of two clusters, or of two wire versions, fail
// in the handshake.
[[nodiscard]] crdt::Bytes link_prologue(std::string_view cluster);

class Peer {
 public:
  // Four times as many as dial one peer at once, where all come back from the same outage. Each
  // holds a handshake message of 4 KiB at most.
  static constexpr std::size_t kUnprovenMax = 256;

  // The largest message of a document there can be: parts come one document at a time.
  static constexpr std::size_t kFragmentBytesMax = crdt::kMessageBytesMax;

  // What a busy peer pushes in the 100 ms that a third one's change may be late: 2,500 a second,
  // of 2 KB and, now and then, a picture. Beyond either bound a scan fetches all of it in its time.
  static constexpr std::size_t kParkedMax = 256;
  static constexpr std::size_t kParkedBytesMax = 4 << 20;

  // Acknowledgements that linger at most: their peer stops pushing without LogSender::kUnackedMax.
  static constexpr std::size_t kLingeringMax = 1'024;

  // Of answers on their way. With 10 ms there and back that is still 100 MB/s, and an eighth of
  // what the transport queues for a slow peer before it closes the link
  // (node/net/peer_transport.h).
  static constexpr std::size_t kAnswerWindow = 1 << 20;
  static constexpr std::size_t kAnswersAPing = 64 << 10;  // The window's marks.
  // Of them made in one step for a link: some documents, read in half a millisecond, so that no
  // request waits for more.
  static constexpr std::size_t kAnswersABatch = 16 << 10;

  // Two round trips and some Diffie-Hellmans; each lost packet delays them by up to a second.
  static constexpr std::chrono::seconds kHandshakeMax{5};

  // An answer comes within a few round trips and commits, and each part of a document counts as
  // progress: a window takes as long at 300 kbit/s.
  static constexpr std::chrono::seconds kStuckAfter{30};

  // Cursors that third peers' rows moved, without a change to store: what a restart would ask anew.
  static constexpr std::chrono::seconds kStoreCursorsAfter{2};

  // Links that are offered third peers' rows at once. Whoever lacks one needs to hear of it from
  // somebody soon, and from each other peer some time: with more links than this, offers spread
  // over as much more time, at random. Otherwise each change ends in N * N offers at once.
  static constexpr std::size_t kOffersAtOnce = 16;

  // How often whom the other side should dial is dialled all the same.
  static constexpr std::chrono::seconds kKnockEvery{10};
  // The first time: by then whoever should dial has done so.
  static constexpr std::chrono::milliseconds kFirstKnockAfter{500};

  // 100k documents of 8 rows are read in a quarter of an hour.
  static constexpr std::chrono::milliseconds kWalkStep{250};

  Peer(Config config, std::string name, const crdt::Rng::Seed& seed, crdt::ReplicaId self,
       crdt::Repository& repository);

  // `from`: where an accepted one comes from, as people read it; may be unknown.
  void link_opened(crdt::Instant now, LinkId link, const std::string& address,
                   const std::string& from = {});
  void link_bytes(crdt::Instant now, LinkId link, crdt::BytesView bytes);
  void link_closed(crdt::Instant now, LinkId link, const std::string& reason);
  void dial_failed(crdt::Instant now, const std::string& address, const std::string& reason);
  void wake(crdt::Instant now);

  // What this node's calendar says: it judges whether tokens have expired, and nothing else.
  void tell_wall(crdt::WallTime now) { wall_ = now; }

  // How far a horizon may have come by now: a peer that moves it beyond is refused.
  void limit_horizon(const crdt::HorizonLimit& limit) { horizon_limit_ = limit; }

  // Takes a roster entry or an invitation that an operator signed elsewhere. An Error where it is
  // refused, or the store cannot take it.
  [[nodiscard]] crdt::Result<void> submit(const crdt::Record& entry);

  // A change made here, logged as row `seq`: it goes to every peer that is up to date.
  void push(std::uint64_t seq, const crdt::Change& change);

  // A change that others made and that came here by other ways than a link.
  void relay(std::uint64_t seq, const crdt::Change& change);

  // Closes the batch: what was gathered becomes frames.
  void batch_end(crdt::Instant now);

  [[nodiscard]] Output take_output();
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  // Whether any linked peer that is alive was sent row `seq` and has not yet said that it is
  // durable there.
  [[nodiscard]] bool awaited(std::uint64_t seq) const;

  // Finds out who holds row `seq` of those that are not linked. May be called as often as one likes
  // while somebody waits for it.
  void inquire(crdt::Instant now, std::uint64_t seq);

  // Every other peer, and whether it holds row `seq`.
  [[nodiscard]] std::vector<Holder> holders(std::uint64_t seq) const;

  // Whether every peer is linked, or alive where others link with it; but for those that are
  // joining still.
  [[nodiscard]] bool complete() const;

  // How many other peers there are, and how many of them have a link here.
  struct Reach {
    std::size_t others = 0;
    std::size_t linked = 0;
  };
  [[nodiscard]] Reach reach() const;

  // Whether every near peer is linked, and all that their stores held when the links began is here.
  [[nodiscard]] bool has_heard_all() const;

  // The names of the peers because of which it is not certain yet that every peer holds, durably,
  // all that any of them held when `census` was begun: those that are away or catching up, which
  // begins it anew, and those that are behind. An empty one begins. Ask again some time later.
  [[nodiscard]] std::vector<std::string> missing(Census& census);

  // Whether every near peer is linked and has been told all of this log: what changes is pushed.
  [[nodiscard]] bool pushes_to_all() const;

  // By name.
  [[nodiscard]] std::vector<PeerStatus> status() const;

  // The longest time for which a peer would keep records, as far as it has said; in days.
  [[nodiscard]] std::uint16_t keep_days_max() const;

  // Whether this peer is to do what `key` names: of those that are alive, ready and caught up,
  // exactly one, as long as all see the same (gossip/swim/duty.h).
  [[nodiscard]] bool on_duty(std::string_view key, const Requirement& required = {}) const;
  // Whether every other member, alive or not, is known to run at least this version of `feature`.
  [[nodiscard]] bool all_support(std::string_view feature, std::uint16_t version) const;
  // Whether another ready member could own all the work that this one can.
  [[nodiscard]] bool has_substitute() const;
  void set_willing(bool willing) { willing_ = willing; }  // To own work. True by default.
  // Replaces these fields of the Config. Linked peers learn a new mark with the next batch.
  void set_secrets(std::uint64_t signing_mark, crdt::Bytes member_secrets);

  [[nodiscard]] std::uint64_t incarnation() const { return membership_.incarnation(); }

  // What comparing stores has found, and what it has cost: octets of this side's messages, without
  // the names of what differs.
  [[nodiscard]] const Comparer& comparer() const { return comparer_; }
  [[nodiscard]] std::uint64_t compare_octets() const { return compare_octets_; }
  // Documents that had two states under one vector, and were made one here.
  [[nodiscard]] std::uint64_t united() const { return united_; }

  // Whether others see two processes that have this peer's key.
  [[nodiscard]] bool doubled() const { return doubled_lately(doubled_at_); }

  // Who was turned away last, in the last ten minutes, because its key belongs to no peer.
  [[nodiscard]] std::optional<PublicKey> stranger() const;

  // How often a peer was found to know more of this store's former runs than the store does.
  [[nodiscard]] std::uint64_t rollbacks_found() const { return rollbacks_found_; }

  // Who belongs to the cluster, and how this node stands in it; nothing where it has no entry.
  [[nodiscard]] const Roster& roster() const { return roster_; }
  [[nodiscard]] const Standing* self() const { return roster_.find(public_key_); }

  // What was refused of other nodes' words since the start, lies among them: how often, and the
  // last few, in sentences.
  [[nodiscard]] std::uint64_t roster_refusals() const { return refusals_; }
  [[nodiscard]] const std::deque<std::string>& last_refusals() const { return last_refusals_; }

 private:
  struct Target {
    PeerConfig config;
    bool dials = false;          // This side dials first.
    std::optional<LinkId> link;  // The link whose Hello was heard.
    bool dialling = false;
    std::optional<crdt::Instant> dial_at;
    std::chrono::milliseconds backoff{0};
    std::string trouble;  // Why dialling it failed, as last noted; empty once it is linked.
    std::uint64_t their_head = 0;             // Of the last link that ended.
    std::string doubt;                        // Another reason, given once.
    std::optional<std::uint64_t> told;        // Of this log, when its last link ended.
    std::uint64_t lies = 0;                   // Times that it broke a rule.
    std::uint64_t skipped = 0;                // Messages, of kinds that are not known here.
    std::uint16_t keep_days = 0;              // As it said last.
    SecretMarks secrets;                      // The same.
    crdt::ReplicaId run;                      // Of its last link,
    crdt::ReplicaId run_before;               // and the one that it was not any more.
    std::optional<crdt::Instant> doubled_at;  // That one was back.
    crdt::Instant walks_again_at{};  // From when on its comparisons may have this store read.
    bool noted_dead = false;
    bool near = true;            // One that this peer links with: all, in a small cluster.
    std::uint64_t holds = 0;     // Of this log, as it let others say,
    std::uint32_t answered = 0;  // in answer to this question, or one before.
    bool lost = false;           // Its link ended, or is yet to be; not dialled since.
  };
  [[nodiscard]] std::uint64_t covered_of(const Target& target) const;  // Of its log, here.
  [[nodiscard]] bool doubled_lately(const std::optional<crdt::Instant>& at) const;
  [[nodiscard]] SecretMarks secrets() const;
  void compare_secrets(const Link& link, const Target& target);
  void ask_for(Link& link, Want all);
  [[nodiscard]] static bool asked_aside(const Link& link, const std::string& key);

  // Each returns a sentence when the peer broke a rule.
  using Verdict = std::optional<std::string>;

  void add_target(crdt::Instant now, const PeerConfig& peer);
  void load_roster();
  void follow_roster(crdt::Instant now);
  void leave_removed(crdt::Instant now);
  void tend_self();
  void take_entries(const crdt::Change& change);
  void refuse(std::string what);         // For the log and for operators,
  void count_refusal(std::string what);  // or for them alone.
  void blame(Target& liar, const std::string& what);
  // Ends the link as a broken rule does, for a reason that is no fault of its peer's.
  [[nodiscard]] static Verdict without_blame(Link& link, std::string why);
  [[nodiscard]] bool holds_forged(const Link& link, const crdt::Change& change);
  [[nodiscard]] crdt::Change without_forged(const crdt::Change& change) const;
  [[nodiscard]] Verdict judge_horizon(const std::string& key,
                                      const std::vector<crdt::Leaf>& leaves) const;
  crdt::Result<void> publish(const crdt::Record& entry);
  bool greet(Link& link, crdt::BytesView& bytes);
  void join_bytes(LinkId link, crdt::BytesView bytes);
  [[nodiscard]] crdt::Result<void> hail(JoinLink& join, crdt::BytesView& bytes);
  [[nodiscard]] JoinAnswer answer_join(const crdt::Bytes& request, const PublicKey& node);
  void end_join(LinkId link, const std::string& refusal);
  [[nodiscard]] bool full() const;

  Target* target_of(const PublicKey& key);
  Target* target_of(const Link& link);
  Target* target_of(MemberId id);
  std::unique_ptr<Link> make_link(crdt::Instant now, LinkId id, const std::string& address,
                                  const Target* dialled);
  void drop(crdt::Instant now, LinkId link, const std::string& reason);
  void caught_lying(crdt::Instant now, Link& link, const std::string& what);
  void forget(crdt::Instant now, Link& link);
  void established(Link& link);
  [[nodiscard]] Hello hello() const;
  void look_for_double(crdt::Instant now, Target& target, crdt::ReplicaId run);
  void tell_removed(crdt::Instant now, Link& link);
  // Whether who is at the other end was removed, and told so.
  [[nodiscard]] bool is_told(const Link& link) const;
  void announce_links();

  // --- a cluster of more than Config::mesh_max (gossip/peer/tree.cc) ---
  void choose_links(crdt::Instant now);
  void list_near();
  void tend_tree(crdt::Instant now);
  void seek(crdt::Instant now);
  void graft(Link& link);
  void prune(Link& link);
  void came_twice(Link& second);
  void take_feed(Link& link, Feed feed);
  void take_lateness(Link& link, bool lacked);
  void close_spare(crdt::Instant now, Link& link);
  std::uint32_t ask(crdt::Instant now);
  void tend_questions(crdt::Instant now);
  [[nodiscard]] static bool holds_all(const Link& link, std::uint64_t seq);
  void pass_on(const Inquiry& inquiry, std::optional<LinkId> asker);
  void take_holders(const std::pair<MemberId, std::uint32_t>& name, const Question& question,
                    std::vector<MemberId> holders);
  [[nodiscard]] std::vector<std::string> missing_far(Census& census);
  [[nodiscard]] Linked links(const Link& link) const;  // As its peer is told.
  void unreached(Target& target, const std::string& why);
  void unreached(const std::string& address, const std::string& why);
  void begin(crdt::Instant now);
  void keep_due(std::optional<crdt::Instant>& earliest, const Link& link) const;
  [[nodiscard]] std::chrono::milliseconds jittered(std::chrono::milliseconds backoff);
  void tend_links(crdt::Instant now);
  void tend_link(crdt::Instant now, Link& link);
  [[nodiscard]] bool mute(const Link& link) const;

  // --- members whose addresses changed (gossip/peer/seeds.cc) ---
  void tend_seeds(crdt::Instant now);
  [[nodiscard]] bool wanted_at_seed(const std::string& dial, const PublicKey& key);
  void note_seed(const std::string& dial, const std::string& problem);
  void record_link(const Link& link, const Target& target);

  // --- who is alive ---
  void tend_members(crdt::Instant now);
  void follow(crdt::Instant now, MemberId id);
  void judge_readiness(crdt::Instant now);
  [[nodiscard]] bool caught_up() const;
  [[nodiscard]] bool believed_alive(const PublicKey& key) const;
  void send(Link& link, const Message& message);
  [[nodiscard]] std::chrono::milliseconds drawn_delay();
  void gather_lingering(crdt::Instant now, Link& link);
  void flush(crdt::Instant now, Link& link);
  void note(Severity severity, std::string text);
  void note_stranger(crdt::Instant now, const Link& link, const std::string& reason);
  void dial(Target& target);
  void dial_again(crdt::Instant now, Target& target);
  void meet(const PublicKey& key, const std::vector<crdt::Record>& lineage);

  Verdict on(crdt::Instant now, Link& link, const Message& message);
  Verdict on(crdt::Instant now, Link& link, const Hello& hello);
  Verdict on(crdt::Instant now, Link& link, const Resume& resume);
  Verdict on(crdt::Instant now, Link& link, const Linked& linked);
  Verdict on(crdt::Instant now, Link& link, const Push& push);
  Verdict on(crdt::Instant now, Link& link, const Pushed& pushed);
  Verdict on(crdt::Instant now, Link& link, const Offer& offer);
  Verdict on(crdt::Instant now, Link& link, const Expand& expand);
  Verdict on(crdt::Instant now, Link& link, const Resolved& resolved);
  Verdict on(crdt::Instant now, Link& link, const Want& want);
  Verdict on(crdt::Instant now, Link& link, const FragmentPart& part);
  Verdict on(crdt::Instant now, Link& link, const Records& records);
  Verdict on(crdt::Instant now, Link& link, const Ping& ping);
  Verdict on(crdt::Instant now, Link& link, const Pong& pong);
  Verdict on(crdt::Instant now, Link& link, const Lacking& lacking);
  Verdict on(crdt::Instant now, Link& link, const Swim& swim);
  Verdict on(crdt::Instant now, Link& link, const Compare& compare);
  Verdict on(crdt::Instant now, Link& link, const Inquiry& inquiry);
  Verdict on(crdt::Instant now, Link& link, const Holding& holding);
  Verdict on(crdt::Instant now, Link& link, const Addresses& addresses);

  crdt::Applied apply(Link& link, const Push& push);
  void retry_parked(crdt::Instant now);
  void park(crdt::Instant now, Link& link, const Push& push);
  void forward(Link& source, std::uint64_t seq, const crdt::Change& change);
  [[nodiscard]] bool forwards(const Link& source) const;  // Whether anybody would be told.
  // Sends a change to each link that is up to date and that `takes` it.
  template <class Takes>
  void spread(std::uint64_t seq, bool firsthand, const crdt::Change& change, Takes takes);
  void rescan(Link& link);
  void fell_behind(const Link& link, const crdt::Cursor& cursor);
  [[nodiscard]] bool vouches(const Link& link) const;
  void judge_standing();
  void announce_standing();
  void settle(crdt::Instant now, Link& link);
  void offer(crdt::Instant now, Link& link);
  [[nodiscard]] bool offers_now(const Link& link) const;
  bool covers(const std::vector<crdt::Cursor>& sources);
  // Whether `theirs` holds dots of this process that are not here.
  bool knows_more(const std::string& key, const crdt::VersionVector& theirs);
  void ping(Link& link);
  void answer(Link& link);  // Some of what it wants, as far as the window goes.
  [[nodiscard]] static bool may_answer(const Link& link);
  void store_position(crdt::Instant now, Link& link);

  // --- what goes before a scan (gossip/peer/missed.cc, gossip/peer/survey.cc) ---
  void tell_missed(Link& link, std::uint64_t told);
  Verdict take_missed(crdt::Instant now, Link& link, const std::string& key,
                      const crdt::Fragment& fragment);
  void begin_scan(Link& link);
  void scan_by_log(Link& link);
  [[nodiscard]] bool surveys(const Link& link) const;
  void begin_survey(Link& link, bool tells);
  [[nodiscard]] std::uint32_t round_of(const Link& link) const;
  Verdict hear_survey(crdt::Instant now, Link& link, const Compare& compare);
  Verdict say_surveyed(crdt::Instant now, Link& link);
  void tend_surveys(crdt::Instant now);
  Verdict end_survey(crdt::Instant now, Link& link);

  // --- repair ---
  [[nodiscard]] std::set<crdt::Bytes> peer_keys() const;
  void ask_for_repair(Link& link);
  Verdict take_stored(crdt::Instant now, Link& link, const std::string& key,
                      const crdt::Bytes& whole);
  Verdict take(crdt::Instant now, Link& link, const std::string& key,
               const crdt::Fragment& fragment);
  Verdict merge(Link& link, const std::string& key, const crdt::Fragment& fragment);
  void heal(Link& link, const std::string& key, const crdt::Fragment* fragment);
  void walk(crdt::Instant now);
  void compare(crdt::Instant now);
  void say_compared(crdt::Instant now);
  void cover_nothing();
  void ask_for_named(Link& link, const Compare& named);
  void unite(Link& link, const std::string& key, const crdt::Fragment& fragment);

  // --- a machine whose memory was put back ---
  [[nodiscard]] bool knows_unshared(const DocumentContext& theirs) const;
  [[nodiscard]] Link::Doubt& doubt(crdt::Instant now, Link& link, const std::string& key);
  void ask_for_doubted(Link& link, const std::string& key);
  void believe(Link& link, const std::string& key);
  void believe_all(Link& link);
  // The context to ask a peer with: what nobody is known to hold is asked for, too.
  [[nodiscard]] crdt::VersionVector shared_context(const std::string& key,
                                                   const crdt::VersionVector& context) const;
  [[nodiscard]] bool contradicts(const Link& link, const std::string& key,
                                 const crdt::Fragment& fragment);
  void name_witness();
  [[nodiscard]] Verdict went_back(crdt::Instant now, const Link& link);

  Config config_;
  std::string name_;
  PublicKey public_key_;
  crdt::Rng rng_;
  crdt::ReplicaId self_;
  crdt::Repository& repository_;
  Roster roster_;
  std::uint64_t followed_ = 0;  // The roster's revision whose members are in targets_,
  std::uint64_t left_ = 0;      // and the one whose removed nodes are not any more.
  crdt::WallTime wall_;
  crdt::HorizonLimit horizon_limit_;
  std::map<LinkId, JoinLink> joins_;
  std::uint64_t refusals_ = 0;
  std::deque<std::string> last_refusals_;
  Membership membership_;
  bool begun_ = false;
  bool signing_mark_changed_ = false;  // Since construction, so a Hello may be out of date.
  bool willing_ = true;
  Readiness readiness_;
  crdt::Instant now_{};  // Of the last event.
  using Targets = std::map<PublicKey, Target>;
  Targets targets_;
  std::vector<Targets::value_type*> near_;  // Those of them that are: few of a thousand.
  std::map<LinkId, std::unique_ptr<Link>> links_;
  bool sparse_ = false;               // Peers link with some of many: see choose_links().
  bool chosen_ = false;               // For the members that are alive now.
  std::set<PublicKey> branches_;      // Of the tree, at this peer.
  std::set<PublicKey> torn_;          // Those that were not linked when that was last looked at.
  std::optional<LinkId> brought_by_;  // The last new change.
  std::optional<crdt::Instant> seek_at_;
  std::map<std::pair<MemberId, std::uint32_t>, Question> questions_;
  std::uint32_t asked_ = 0;      // The last question of this peer,
  std::uint64_t asked_seq_ = 0;  // and how far inquire() has asked.
  crdt::Instant ask_again_at_{};
  std::map<crdt::ReplicaId, std::uint64_t> covered_;  // Other runs' logs: covered up to here.
  crdt::SentNames names_;                             // That pushes refer to, on all links.
  // A whole session was had since this process began, with a peer that was not catching up: what
  // was lost before it is back, and what other peers know of it is no news.
  bool had_session_ = false;
  // The store was restored or copied, and said so: that others know more of it is no news either.
  bool set_back_ = false;
  std::uint64_t rollbacks_found_ = 0;
  Repeats strangers_;  // Why their links were dropped.
  std::optional<std::pair<crdt::Instant, PublicKey>> last_stranger_;  // By its key.
  // When this peer may say again where it is. A copy of it would say otherwise, in turns, and each
  // word stays on all peers for ever.
  static constexpr std::chrono::seconds kAddressPauseMin{5};
  static constexpr std::chrono::seconds kAddressPauseMax{3'600};
  crdt::Instant address_at_{};
  std::chrono::seconds address_pause_ = kAddressPauseMin;
  std::optional<crdt::Instant> doubled_at_;        // That others last said so of this peer.
  std::optional<crdt::Instant> walk_at_;           // When the store is read on.
  std::optional<crdt::Instant> store_cursors_at_;  // Some are behind what is covered.
  Comparer comparer_;
  std::optional<crdt::Instant> compare_at_;  // When it begins again.
  std::uint64_t compare_octets_ = 0;
  std::uint64_t united_ = 0;
  std::optional<crdt::Instant> began_;
  Unshared unshared_;
  bool went_back_ = false;   // This machine's memory did: a new run is about to begin.
  bool surveys_on_ = false;  // A survey has more to read.
  bool changed_ = false;     // Something was applied in this batch: parked pushes may follow.
  bool wrote_ = false;       // Something was changed here in this batch, and people wait for it:
  bool gives_way_ = false;   // answers to peers come with the next one.
  AddressBook address_book_;
  SeedSchedule seed_schedule_;
  Repeats seed_problems_;
  Output output_;
};

}  // namespace gossip
