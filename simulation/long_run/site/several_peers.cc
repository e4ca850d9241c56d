// Several peers behind a balancer. One of them at a time is cut off, down, restored or replaced.
#include <algorithm>
#include <utility>

#include "crdt/base/checksum.h"
#include "crdt/base/duration.h"
#include "crdt/repository/keyspace.h"
#include "node/demo/interpreter/controls.h"
#include "simulation/long_run/site/peers.h"
#include "simulation/long_run/story/calendar.h"
#include "simulation/scenario/virtual_backend.h"

namespace simulation::long_run {
namespace {

namespace cli = node::cli;

// After a fault, the peers link again and exchange their changes.
constexpr std::chrono::seconds kPeersRecoverWithin{30};
// A step of a story takes no time, as long as its requests take less than this.
constexpr std::chrono::seconds kStepLastsMax{1};

int machines_for(const Story& story) {
  const auto joins = std::ranges::count(story.events, Verb::kAddPeer, &Event::verb);
  return std::min(story.peers + static_cast<int>(joins), cli::kScenarioPeersMax);
}

class SeveralPeers final : public Peers {
 public:
  SeveralPeers(Providers& providers, const Configure& configure, const Story& story)
      : backend_({.start = cli::Situation(story.peers),
                  .machines = machines_for(story),
                  .begins = wall_time({}),
                  .checks_storage = false,
                  .configure = configure}),
        controls_(backend_, story.peers),
        usual_size_(static_cast<std::size_t>(story.peers)) {
    Outbound& outbound = backend_.cluster().outbound();
    outbound.set_pager("", [&](NodeIndex from, const slack::HttpCall& call, const auto& done) {
      done(providers.answer(node::PostCall{{}, call}, true_time(), is_cut_off(from)).result);
    });
    outbound.set_slack([&](NodeIndex from, const node::ApiCall& call) {
      return providers.answer(call, true_time(), is_cut_off(from));
    });
    backend_.finish_warm_up();
  }

  [[nodiscard]] Time now() const override { return now_; }

  void advance_to(Time time) override {
    if (repair_ && repair_at_ <= time) {
      pass_to(repair_at_);
      perform(*std::exchange(repair_, std::nullopt));
      if (cut_off_ != 0) settle();
    }
    pass_to(time);
    now_ = std::max(now_, time);
    keep_up();
  }

  node::HttpReply send(node::HttpRequest request) override {
    auto reply = backend_.send(balanced_peer(), std::move(request));
    keep_up();
    return reply ? *std::move(reply) : node::HttpReply{.status = 502};
  }

  [[nodiscard]] bool is_running() const override { return !situation().running().empty(); }

  void stop() override {
    repair_.reset();
    perform(cli::HealLine{});
    for (const int peer : situation().running())
      perform(cli::PeerLine{cli::PeerAction::kKill, peer});
  }

  void start() override {
    if (is_running()) return;
    for (const int peer : situation().members())
      perform(cli::PeerLine{cli::PeerAction::kStart, peer});
    settle();
    whole_at_ = true_time();
    keep_up();
  }

  void back_up() override {
    backup_.clear();
    backup_members_ = situation().members();
    store().begin().scan("\1", {}, [this](crdt::BytesView key, crdt::BytesView value) {
      if (crdt::keyspace::is_backed_up(key)) backup_.emplace(key, value);
      return true;
    });
    store().abort();
    backup_[crdt::Bytes(crdt::keyspace::catching_up())] =
        crdt::with_checksum(crdt::Bytes("it was restored from a backup"));
  }

  bool restore() override {
    if (backup_members_ != situation().members()) return false;
    stop();
    for (const int peer : backup_members_) machine(peer).replace_contents(backup_);
    start();
    return true;
  }

  std::string disturb(const Event& event) override {
    if (!are_whole()) return "";
    const cli::PeerSet members = situation().members();
    const auto place = std::ranges::find(kPeerPlaces, event.what) - kPeerPlaces.begin();
    const int peer = *std::next(members.begin(),
                                std::min<std::ptrdiff_t>(place, 2) * (std::ssize(members) - 1) / 2);
    std::string text = event.verb == Verb::kAddPeer ? add_peer() : disturb_peer(event, peer);
    if (!text.empty()) whole_at_ = true_time() + event.length + kPeersRecoverWithin;
    keep_up();
    return text;
  }

  [[nodiscard]] bool are_whole() const override { return now_ >= whole_at_; }
  node::Store& store() override { return machine(steady_peer()).store(); }

 private:
  [[nodiscard]] const cli::Situation& situation() const { return controls_.situation(); }
  [[nodiscard]] Time true_time() const { return backend_.elapsed() - VirtualBackend::kWarmUp; }
  [[nodiscard]] Machine& machine(int peer) {
    return backend_.cluster().machine(static_cast<NodeIndex>(peer - 1));
  }
  [[nodiscard]] bool is_cut_off(NodeIndex node) const { return std::cmp_equal(node + 1, cut_off_); }

  // A member that the present fault spares.
  [[nodiscard]] int steady_peer() const {
    cli::PeerSet members = situation().members();
    if (members.size() > 1) members.erase(disturbed_);
    return *members.begin();
  }

  int balanced_peer() {
    cli::DemoLine line = cli::AlertLine{};
    controls_.choose_peer(line);
    return std::get<cli::AlertLine>(line).peer;
  }

  void keep_up() {
    if (true_time() >= now_ + kStepLastsMax)
      now_ = std::chrono::floor<std::chrono::seconds>(true_time());
  }

  // A peer's messages count as soon as it has caught up, because the others then leave work to it.
  void settle() {
    controls_.settle().value();
    cut_off_ = 0;
  }

  void pass_to(Time time) {
    if (time > true_time()) backend_.pass(time - true_time());
  }

  void perform(const cli::DemoLine& line) { controls_.perform(line).value(); }

  std::string add_peer() {
    if (situation().members().size() > usual_size_ ||
        std::cmp_equal(situation().peers, backend_.cluster().size()))
      return "";
    perform(cli::AddPeerLine{{.peer = steady_peer()}});
    disturbed_ = situation().peers;
    return "The operator adds " + cli::name_of(disturbed_) + '.';
  }

  // The other peers are a majority in every case.
  std::string disturb_peer(const Event& event, int peer) {
    const bool is_restorable = backup_members_.contains(peer);
    if (situation().members().size() < std::max<std::size_t>(usual_size_, 3) ||
        (event.verb == Verb::kRestorePeer && !is_restorable))
      return "";
    disturbed_ = peer;
    repair_at_ = true_time() + event.length;
    const std::string name = cli::name_of(peer);
    const std::string length = " for " + crdt::duration_text(event.length) + '.';
    if (event.verb == Verb::kPartition) {
      perform(cli::PartitionLine{{{peer}}});
      repair_ = cli::HealLine{};
      cut_off_ = peer;
      return "The network cuts off " + name + length;
    }
    if (event.verb == Verb::kRemovePeer && event.via.empty()) {
      perform(cli::RemovePeerLine{{.peer = steady_peer()}, peer});
      return "The operator removes " + name + '.';
    }
    perform(cli::PeerLine{cli::PeerAction::kPowerOff, peer});
    if (event.verb == Verb::kRemovePeer) {
      perform(cli::RemovePeerLine{{.peer = steady_peer()}, peer, true});
      return "The machine of " + name + " dies, and the operator removes it by force.";
    }
    repair_ = cli::PeerLine{cli::PeerAction::kStart, peer};
    if (event.verb == Verb::kCrashPeer) return "The machine of " + name + " loses power" + length;
    machine(peer).replace_contents(backup_);
    return "The operator restores " + name + " from the backup.";
  }

  VirtualBackend backend_;
  cli::DemoControls controls_;
  std::size_t usual_size_;
  Time now_{0};

  Disk::Contents backup_;
  cli::PeerSet backup_members_;

  int disturbed_ = 0;  // By the latest event.
  std::optional<cli::DemoLine> repair_;
  Time repair_at_{0};
  Time whole_at_{0};
  int cut_off_ = 0;
};

}  // namespace

std::unique_ptr<Peers> several_peers(Providers& providers, const Configure& configure,
                                     const Story& story) {
  return std::make_unique<SeveralPeers>(providers, configure, story);
}

}  // namespace simulation::long_run
