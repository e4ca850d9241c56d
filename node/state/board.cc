#include "node/state/board.h"

#include <algorithm>
#include <utility>

#include "crdt/base/planted.h"
#include "crdt/base/request_id.h"
#include "crdt/document/context_hash.h"
#include "crdt/document/edit.h"
#include "crdt/repository/keyspace.h"
#include "crdt/types/handled_set.h"
#include "slack/inbound/signature.h"
#include "slack/incident/grammar/status_set.h"

namespace node {
namespace {

using crdt::Instant;
using crdt::Now;
using slack::incident::BoardRecord;

constexpr std::string_view kChannelPrefix = "channel/";
constexpr std::string_view kBoardPrefix = "board/";

std::string channel_key(const std::string& name) { return std::string(kChannelPrefix) + name; }

// When the channel was last changed, by the stamps of its requests.
crdt::WallTime last_asked(const crdt::Document& channel) {
  return crdt::WallTime(std::chrono::microseconds(crdt::last_handled(channel).micros));
}

// Who only looks whether others do what is theirs need not wake for each channel.
Instant together(Instant at) { return std::chrono::ceil<std::chrono::seconds>(at); }

}  // namespace

std::string board_key(const std::string& name) { return std::string(kBoardPrefix) + name; }

std::string installation_of(std::string_view name) {
  return std::string(name.substr(0, name.find('/')));
}

std::string channel_of(std::string_view name) {
  return std::string(name.substr(std::min(name.find('/') + 1, name.size())));
}

void sooner(std::optional<Instant>& at, Instant other) { at = at ? std::min(*at, other) : other; }

BoardKeeper::BoardKeeper(crdt::Repository& repository, gossip::Peer& peer, crdt::ReplicaId self,
                         std::uint64_t calls_from)
    : repository_(repository),
      peer_(peer),
      self_(self),
      next_call_(calls_from),
      gathered_(repository.head() - std::min(repository.head(), kRowsBack)) {}

std::optional<Instant> BoardKeeper::wake_at() const {
  std::optional<Instant> at = gather_at_;
  if (look_at_) sooner(at, *look_at_);
  return at;
}

void BoardKeeper::tend(const Now& now, Effects& effects) {
  if (!gather_at_ && repository_.head() > gathered_) gather_at_ = now.steady + kPause;
  if (gather_at_ && *gather_at_ <= now.steady) gather(now.steady);
  if (look_at_ && *look_at_ <= now.steady) look(now, effects);
}

// --- which channels ---

void BoardKeeper::gather(Instant now) {
  gather_at_.reset();
  if (channels_.size() >= kChannelsMax) {
    gather_at_ = now + kLookAgain;
    return;
  }
  std::size_t rows = 0;
  const auto read = repository_.scan_log(gathered_, [&](std::uint64_t seq, const auto& row) {
    for (const std::string& key : row.documents) note_changed(now, key, seq);
    gathered_ = seq;
    return ++rows < kRowsAStep && channels_.size() < kChannelsMax;
  });
  if (!read) {
    gather_at_ = now + kLookAgain;  // A damaged row, which is being written anew.
  } else if (rows == kRowsAStep || channels_.size() >= kChannelsMax) {
    gather_at_ = now + kStep;
  } else {
    gathered_ = repository_.head();  // The last rows may be swept.
  }
}

void BoardKeeper::note_changed(Instant now, std::string_view key, std::uint64_t row) {
  if (!key.starts_with(kChannelPrefix) && !key.starts_with(kBoardPrefix)) return;
  const std::string name(key.substr(key.find('/') + 1));
  // Peers write these: beside a board of the longest name there can be no channel.
  if (!crdt::keyspace::valid_document_key(channel_key(name))) return;
  const auto closed = shut_.find(installation_of(name));
  if (closed != shut_.end() && closed->second > now) return;
  const auto [entry, is_new] = channels_.try_emplace(name);
  Channel& channel = entry->second;
  if (is_new) {
    channel.since = now;
    channel.row = row;
  }
  channel.look_at = now;
  channel.seen_at.reset();
  sooner(look_at_, now);
}

// --- what is to be done there ---

// What is seen of the other peers; once a split is over, what was drawn meanwhile is due again.
void BoardKeeper::look_out() {
  const gossip::Peer::Reach reach = peer_.reach();
  outlook_.peers = reach.others + 1;
  outlook_.seen = 1 + (peer_.complete() ? reach.others : reach.linked);
  budget_.share(outlook_.seen, outlook_.peers);
  if (outlook_.split() && !split_from_) {
    split_from_ = gathered_;
    for (const auto& [name, channel] : channels_) {
      split_from_ = std::min(*split_from_, channel.row - std::min<std::uint64_t>(channel.row, 1));
    }
  } else if (!outlook_.split() && split_from_) {
    gathered_ = std::min(gathered_, *std::exchange(split_from_, std::nullopt));
  }
}

void BoardKeeper::look(const Now& now, Effects& effects) {
  look_out();
  duties_.clear();
  outlook_.now = now.wall;
  look_at_.reset();
  if (split_from_) look_at_ = now.steady + kLookAgain;
  const auto look_again = [&](const Channel& channel) {
    if (!channel.called) sooner(look_at_, std::max(channel.look_at, now.steady + kStep));
  };
  std::vector<std::map<Name, Channel>::iterator> due;
  for (auto entry = channels_.begin(); entry != channels_.end(); ++entry) {
    if (!entry->second.called && entry->second.look_at <= now.steady) {
      due.push_back(entry);
    } else {
      look_again(entry->second);
    }
  }
  std::stable_sort(due.begin(), due.end(),
                   [](auto a, auto b) { return a->second.since < b->second.since; });
  std::size_t looks = 0;
  for (const auto& entry : due) {
    auto& [name, channel] = *entry;
    const bool waits = still_waits(now.steady, name, channel);
    if (!waits && looks++ < kLooksAStep && done_with(now, name, channel, effects)) {
      channels_.erase(entry);
    } else {
      look_again(channel);
    }
  }
}

// Whether what it needed when it was last looked at is another peer's to do, or has to wait. Then
// nothing of it need be read: in a flood, all channels of an installation wait for one call's turn.
bool BoardKeeper::still_waits(Instant now, const Name& name, Channel& channel) {
  if (!channel.seen_at || now - *channel.seen_at >= kSeenFor) return false;
  if (!channel.awaits.empty()) {
    return !may_call(now, name, channel, channel.awaits);
  }
  if (on_duty(installation_of(name))) return false;
  channel.look_at = together(now + kLookAgain);
  return true;
}

bool BoardKeeper::on_duty(const std::string& installation) {
  const auto [duty, is_new] = duties_.try_emplace(installation);
  if (is_new) duty->second = peer_.on_duty(board_key(installation));
  return duty->second;
}

bool BoardKeeper::done_with(const Now& now, const Name& name, Channel& channel, Effects& effects) {
  const auto context = repository_.context(channel_key(name));
  const auto document = repository_.document(board_key(name));
  channel.look_at = now.steady + kLookAgain;
  channel.seen_at.reset();
  if (!context || !document) return false;  // Damaged, and being healed.
  const BoardRecord record = slack::incident::read_board_record(**document);
  const std::uint64_t version = crdt::context_hash(*context);
  const Step step = slack::incident::next_step(record, version, outlook_.split());
  if (step.kind == Step::Kind::kNothing) return true;
  if (step.kind == Step::Kind::kPost && !wants_board(now, name)) return true;
  if (on_duty(installation_of(name))) {
    take({now, name, channel, record, version, effects}, step);
  } else {
    channel.look_at = together(channel.look_at);
    channel.seen_at = now.steady;
    channel.awaits = {};
  }
  return false;
}

// Whether it has tasks, and somebody changed them lately.
bool BoardKeeper::wants_board(const Now& now, const Name& name) {
  const auto document = repository_.document(channel_key(name));
  if (!document) return true;
  return !(*document)->cores().empty() && last_asked(**document) > now.wall - kRecent;
}

void BoardKeeper::take(const Look& look, const Step& step) {
  if (look.channel.quiet_until && *look.channel.quiet_until > look.now.steady) {
    look.channel.look_at = *look.channel.quiet_until;
    return;
  }
  const std::string channel = channel_of(look.name);
  if (look.record.shown && !look.record.shown->trouble.empty()) {
    const auto passed = std::chrono::microseconds(look.now.wall.time_since_epoch().count() -
                                                  look.record.shown_at.micros);
    if (passed >= passed.zero() && passed < kTryAgain) {
      look.channel.look_at = look.now.steady + (kTryAgain - passed);
      return;
    }
  }
  Call next{look.name, slack::kDeleteMessage, step.what, Shown{.version = look.version}};
  switch (step.kind) {
    case Step::Kind::kNothing:
      return;
    case Step::Kind::kLookUp:
      if (std::exchange(look.channel.intent, step.what) != step.what) {
        look.channel.intent_seen = look.now.steady;
        look.channel.intent_free = false;
        look.channel.page.clear();
      }
      if (look.channel.intent_free) return draw(look, step);
      look.channel.look_at = look.channel.intent_seen;
      if (!crdt::planted(crdt::Bug::kBoardSoughtEarly)) look.channel.look_at += kCallEnds;
      if (look.channel.look_at <= look.now.steady) look_up(look, step.what);
      return;
    case Step::Kind::kPost:
    case Step::Kind::kDraw:
      return draw(look, step);
    case Step::Kind::kDelete:
      if (!may_call(look, next.method)) return;
      return call(look, std::move(next), slack::delete_arguments(channel, step.what));
    case Step::Kind::kPin:
      next.method = slack::kAddPin;
      if (!may_call(look, next.method)) return;
      return call(look, std::move(next), slack::pin_arguments(channel, step.what));
  }
}

// Posts the board, or says anew what it shows.
void BoardKeeper::draw(const Look& look, const Step& step) {
  const bool posts = step.kind != Step::Kind::kDraw;
  const auto& before = look.record.shown;
  const auto document = repository_.document(channel_key(look.name));
  if (!document) return;
  const auto draw_it = [&] {
    return slack::incident::draw_board(**document, slack::incident::StatusSet::standard(),
                                       outlook_);
  };
  std::optional<slack::incident::DrawnBoard> drawn;
  auto& sketch = look.channel.sketch;
  if (!sketch || sketch->version != look.version || sketch->split != outlook_.split()) {
    drawn = draw_it();
    sketch = {look.version, outlook_.split(), drawn->hash};
  }
  Shown shown{look.version, sketch->hash, outlook_.split(), posts ? std::string() : step.what, {}};
  if (before && !posts && before->hash == shown.hash && before->ts == shown.ts &&
      before->trouble.empty() && !look.channel.quiet_until) {
    look.channel.look_at = look.now.steady;
    write(look.now, look.name, [&](auto& edit) { slack::incident::note_shown(edit, shown); });
    return;
  }
  const std::string_view method = posts ? slack::kPostMessage : slack::kUpdateMessage;
  if (!may_call(look, method)) return;
  if (!drawn) drawn = draw_it();
  const std::string channel = channel_of(look.name);
  if (!posts) {
    return call(look, {look.name, method, step.what, std::move(shown)},
                slack::update_arguments(channel, step.what, drawn->text));
  }
  // An intent whose call Slack refused to make is not used again: whoever saw it open on the other
  // side of a split may have looked for its board meanwhile, and ended it.
  const std::string refused =
      std::exchange(look.channel.intent_free, false) ? look.channel.intent : std::string();
  std::string intent = to_string(crdt::request_id_of(
      {"board", look.name, std::to_string(self_.value), std::to_string(repository_.head())}));
  // Its message is looked for from then on. Either may be of a clock that is fast.
  const crdt::WallTime since = std::min(look.now.wall, last_asked(**document));
  const bool noted = write({look.now.steady, since}, look.name, [&](auto& edit) {
    if (!refused.empty()) slack::incident::end_intent(edit, refused);
    slack::incident::note_intent(edit, intent);
  });
  if (!noted) return;
  look.channel.intent = intent;
  const std::string arguments = slack::post_arguments(channel, drawn->text, intent);
  call(look, {look.name, method, std::move(intent), std::move(shown)}, arguments);
}

void BoardKeeper::look_up(const Look& look, const std::string& intent) {
  if (!may_call(look, slack::kReadHistory)) return;
  crdt::WallTime since;
  for (const auto& open : look.record.intents) {
    if (open.id == intent) since = crdt::WallTime(std::chrono::microseconds(open.since.micros));
  }
  since -= slack::kSignatureAgeMax;  // Whoever stamped that request may have been so far ahead.
  call(look, {look.name, slack::kReadHistory, intent, Shown{.version = look.version}},
       slack::history_arguments(channel_of(look.name), since, look.channel.page));
}

bool BoardKeeper::may_call(const Look& look, std::string_view method) {
  if (may_call(look.now.steady, look.name, look.channel, method)) return true;
  look.channel.seen_at = look.now.steady;
  look.channel.awaits = method;
  return false;
}

bool BoardKeeper::may_call(Instant now, const Name& name, Channel& channel,
                           std::string_view method) const {
  channel.look_at = budget_.next(now, installation_of(name), method, channel_of(name));
  return channel.look_at <= now;
}

void BoardKeeper::call(const Look& look, Call call, std::string arguments) {
  const std::string installation = installation_of(look.name);
  budget_.spend(look.now.steady, installation, call.method, channel_of(look.name));
  const ApiCallId id{next_call_++};
  look.effects.calls.push_back({id, installation, call.method, std::move(arguments)});
  look.channel.called = true;
  calls_.emplace(id, std::move(call));
  ++counters_.calls;
}

void BoardKeeper::tell(const Now& now, const slack::SlashCommand& asked, std::string_view reply,
                       Effects& effects) {
  const std::string& installation = asked.installation();
  // What would be said late is better not said.
  if (budget_.next(now.steady, installation, slack::kPostEphemeral, {}) > now.steady) return;
  budget_.spend(now.steady, installation, slack::kPostEphemeral, {});
  const ApiCallId id{next_call_++};
  words_.emplace(id, installation);
  effects.calls.push_back({id, installation, slack::kPostEphemeral,
                           slack::ephemeral_arguments(asked.channel_id, asked.user_id, reply)});
  ++counters_.calls;
}

}  // namespace node
