// BoardKeeper: keeps the boards in Slack as the channels' documents want them.
//
// Shape    the log says which channels changed. Each of them is looked at until its board's record
//          (slack/incident/board/record.h) says that nothing is left to do: by the peer on
//          duty for the installation, which makes one call of Slack's Web API after another, and by
//          all others, in case it dies. Many changes become one call: a channel is looked at again
//          once the last call is answered, after kPause and as the rate budget allows.
//          An intent is durable before its call is made: effects leave after the commit. Where no
//          answer came, the channel's history says whether it was done, once every call that
//          somebody may have under way has ended.
// Size     kChannelsMax channels that are not done with; the log is read on as they are. After a
//          start it is read from kRowsBack rows before its end.
// Laws     whoever dies when, a channel has one board in the end: tests/node/replica/board_test.cc.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/repository/repository.h"
#include "gossip/peer/peer.h"
#include "node/core/effects.h"
#include "node/core/event.h"
#include "slack/inbound/request.h"
#include "slack/incident/board/record.h"
#include "slack/incident/view/board.h"
#include "slack/outbound/rate_budget.h"
#include "slack/outbound/web_api.h"

namespace node {

// A channel's name here is "<installation>/<channel>": what follows "channel/" and "board/" in the
// keys of its two documents.
[[nodiscard]] std::string board_key(const std::string& name);
[[nodiscard]] std::string installation_of(std::string_view name);
[[nodiscard]] std::string channel_of(std::string_view name);

// The earlier of both.
void sooner(std::optional<crdt::Instant>& at, crdt::Instant other);

struct BoardCounters {
  std::uint64_t calls = 0;
  std::uint64_t posted = 0;
  std::uint64_t updated = 0;
  std::uint64_t deleted = 0;  // Second boards, of splits.
  std::uint64_t rate_limited = 0;
  std::uint64_t unanswered = 0;
  std::uint64_t refused = 0;

  [[nodiscard]] std::map<std::string, std::uint64_t> by_name() const;
};

class BoardKeeper {
 public:
  static constexpr std::size_t kChannelsMax = 4'096;
  static constexpr std::uint64_t kRowsBack = 10'000;  // What a busy cluster changes in a minute.
  static constexpr std::size_t kRowsAStep = 4'096;    // A millisecond.
  static constexpr std::size_t kLooksAStep = 32;      // Each may read a document.
  static constexpr std::chrono::milliseconds kStep{100};
  static constexpr std::chrono::milliseconds kPause{500};  // People change several things at once.
  // Others do what is theirs well within this.
  static constexpr std::chrono::seconds kLookAgain{5};
  // What a look found is believed for so long, if nothing changes.
  static constexpr std::chrono::minutes kSeenFor{1};
  // Nobody waits longer for the answer to a call, so after this it was done or never will be.
  static constexpr std::chrono::seconds kCallEnds{30};
  // In a channel that the app is not in, people go on typing.
  static constexpr std::chrono::seconds kTryAgain{60};
  // A channel without a board that was last changed before this gets none: its incident is over.
  static constexpr std::chrono::hours kRecent{24};
  static constexpr std::size_t kTroublesMax = 16;  // That are named to operators.

  // `calls_from`: no call of this process has had this number, or a later one.
  BoardKeeper(crdt::Repository& repository, gossip::Peer& peer, crdt::ReplicaId self,
              std::uint64_t calls_from);

  // Does what is due. Called at the end of every batch; mostly it costs a comparison. The wall time
  // that all of this is told is Slack's, as far as it is known.
  void tend(const crdt::Now& now, Effects& effects);
  // Says something to one person alone, unless Slack wants to hear of no more of that now.
  void tell(const crdt::Now& now, const slack::SlashCommand& asked, std::string_view reply,
            Effects& effects);
  // Passes over answers to calls that are not its own.
  void take(const crdt::Now& now, const ApiAnswer& answer, Effects& effects);
  [[nodiscard]] std::optional<crdt::Instant> wake_at() const;

  [[nodiscard]] const BoardCounters& counters() const { return counters_; }
  [[nodiscard]] std::size_t waiting() const { return channels_.size(); }
  // What Slack refused to this peer last: an installation or a channel, and Slack's word for it.
  [[nodiscard]] const std::map<std::string, std::string>& troubles() const { return troubles_; }

 private:
  using Record = slack::incident::BoardRecord;
  using Step = slack::incident::BoardStep;
  using Shown = slack::incident::Shown;

  using Name = std::string;

  // A board that was drawn for a call that has to wait: most wait their turn many times.
  struct Sketch {
    std::uint64_t version = 0;  // Of the channel's document.
    bool split = false;
    std::uint64_t hash = 0;  // Of what it shows.
  };

  struct Channel {
    std::uint64_t row = 0;  // Of the log, that said it has changed.
    crdt::Instant look_at;
    crdt::Instant since;  // Who waits longest comes first.
    bool called = false;  // A call is under way.
    // An update that got no answer may still be done, and put the board back to what it says. So
    // until this nothing is called, and then the board is said anew, whatever it is known to show.
    std::optional<crdt::Instant> quiet_until;
    std::string intent;  // That is open, and
    crdt::Instant intent_seen;
    bool intent_free = false;  // Slack said that it did nothing.
    std::string page;          // Of the channel's history, where it is being looked for.
    std::optional<Sketch> sketch;
    // When it was looked at, if nothing changed since and the next call waits for its turn, or,
    // where `awaits` names none, is for another peer to make.
    std::optional<crdt::Instant> seen_at;
    std::string_view awaits;
  };

  struct Call {
    Name name;
    std::string_view method;
    std::string what;  // The message, or the intent.
    Shown shown;       // What the board will show, or would have.
  };

  // One look at one channel.
  struct Look {
    const crdt::Now& now;
    const Name& name;
    Channel& channel;
    const Record& record;
    std::uint64_t version = 0;
    Effects& effects;
  };

  void gather(crdt::Instant now);
  void note_changed(crdt::Instant now, std::string_view key, std::uint64_t row);
  void look(const crdt::Now& now, Effects& effects);
  void look_out();
  [[nodiscard]] bool still_waits(crdt::Instant now, const Name& name, Channel& channel);
  [[nodiscard]] bool on_duty(const std::string& installation);
  [[nodiscard]] bool done_with(const crdt::Now& now, const Name& name, Channel& channel,
                               Effects& effects);
  [[nodiscard]] bool wants_board(const crdt::Now& now, const Name& name);
  void take(const Look& look, const Step& step);
  void draw(const Look& look, const Step& step);
  void look_up(const Look& look, const std::string& intent);
  [[nodiscard]] bool may_call(const Look& look, std::string_view method);
  [[nodiscard]] bool may_call(crdt::Instant now, const Name& name, Channel& channel,
                              std::string_view method) const;
  void call(const Look& look, Call call, std::string arguments);

  void hold(crdt::Instant now, const std::string& installation, std::string_view method,
            std::chrono::seconds retry_after);
  void done(const crdt::Now& now, const Call& call, const std::string& body);
  void read_page(const crdt::Now& now, const Call& call, const std::string& body);
  void unanswered(crdt::Instant now, const Call& call, Channel& channel);
  void refused(const crdt::Now& now, Call call, const std::string& error, Effects& effects);
  void shut(const crdt::Now& now, const Call& call, const std::string& error, Effects& effects);
  void note_trouble(const std::string& where, const std::string& error, Effects& effects);
  bool write(const crdt::Now& now, const Name& name,
             const std::function<void(crdt::Edit& edit)>& notes);

  crdt::Repository& repository_;
  gossip::Peer& peer_;
  crdt::ReplicaId self_;
  std::uint64_t next_call_;
  std::uint64_t gathered_;  // The log is read up to here.
  std::optional<crdt::Instant> gather_at_;
  std::optional<crdt::Instant> look_at_;
  std::map<Name, Channel> channels_;
  std::map<ApiCallId, Call> calls_;
  std::map<ApiCallId, std::string> words_;  // Under way to one person alone, by installation.
  // Where the split at hand may have begun: what was drawn since says so, and is drawn anew.
  std::optional<std::uint64_t> split_from_;
  slack::incident::Outlook outlook_;
  std::map<std::string, bool> duties_;  // By installation, as they are in this look.
  slack::RateBudget budget_;
  std::map<std::string, int> unanswered_;  // In a row, by installation.
  std::map<std::string, crdt::Instant>
      shut_;  // Whose token is refused, and until when nobody asks.
  BoardCounters counters_;
  std::map<std::string, std::string> troubles_;
};

}  // namespace node
