// Peer's half that finds out who holds what, where it is linked with few of those it asks about.
//
// Shape    a question, "who holds all that my log held there?", goes along the branches. Each peer
//          passes it on once that is durable here, now about its own log; so what a peer far away
//          says of its neighbour's log is true of the first one's. Answers go back the same way,
//          each only once what the peers in it held is here, too: whoever asked has then all that
//          they had when they answered.
// Size     kQuestionsMax questions for kQuestionFor each, with a name for each peer there can be.
#include <algorithm>
#include <utility>

#include "gossip/peer/peer.h"

namespace gossip {
namespace {

// Who has what is asked of many peers at once: how long an answer may take, how soon one that is
// waited for is asked for again, and how many questions a peer remembers.
constexpr std::chrono::seconds kQuestionFor{10};

constexpr std::chrono::seconds kAskAgainAfter{1};

constexpr std::size_t kQuestionsMax = 256;

}  // namespace

using crdt::Instant;

void Peer::inquire(Instant now, std::uint64_t seq) {
  if (!sparse_ || (seq <= asked_seq_ && now < ask_again_at_)) return;
  asked_seq_ = repository_.head();
  ask_again_at_ = now + kAskAgainAfter;
  ask(now);
}

std::uint32_t Peer::ask(Instant now) {
  // Peers remember questions of the process before.
  if (asked_ == 0) asked_ = static_cast<std::uint32_t>(rng_.below(1U << 31));
  const std::pair name{member_of(public_key_), ++asked_};
  questions_[name] = {std::nullopt, repository_.head(), false, now + kQuestionFor, 0, {}};
  return asked_;
}

Peer::Verdict Peer::on(Instant now, Link& link, const Inquiry& inquiry) {
  if (questions_.size() >= kQuestionsMax) return std::nullopt;
  // One that comes back in a circle is known.
  questions_.try_emplace({inquiry.origin, inquiry.number},
                         Question{link.id, inquiry.seq, false, now + kQuestionFor, 0, {}});
  return std::nullopt;
}

Peer::Verdict Peer::on(Instant, Link& link, const Holding& holding) {
  const auto question = questions_.find({holding.origin, holding.number});
  if (question == questions_.end()) return std::nullopt;
  Question& asked = question->second;
  asked.named += std::max<std::size_t>(holding.members.size(), 1);
  if (asked.named <= Config::kPeersMax) asked.answers.emplace_back(link.id, holding);
  return std::nullopt;
}

bool Peer::holds_all(const Link& link, std::uint64_t seq) {
  return link.receiver.live() && link.parked.empty() && link.receiver.position() >= seq;
}

void Peer::tend_questions(Instant now) {
  std::erase_if(questions_, [&](const auto& entry) {
    const Question& question = entry.second;
    return question.until <= now || (question.asker && !links_.contains(*question.asker));
  });
  for (auto& [name, question] : questions_) {
    std::vector<MemberId> holders;
    if (!question.passed_on && repository_.catching_up().empty() &&
        (!question.asker || holds_all(*links_.at(*question.asker), question.seq))) {
      question.passed_on = true;
      holders.push_back(member_of(public_key_));
      pass_on(Inquiry{name.first, name.second, repository_.head()}, question.asker);
    }
    std::erase_if(question.answers, [&](const auto& answer) {
      const auto link = links_.find(answer.first);
      if (link == links_.end()) return true;
      const Holding& holding = answer.second;
      if (!holds_all(*link->second, holding.head)) return false;
      holders.insert(holders.end(), holding.members.begin(), holding.members.end());
      return true;
    });
    if (!holders.empty()) take_holders(name, question, std::move(holders));
  }
}

// The cursor of whoever hears it must move up to here first: what is not told yet is offered now.
void Peer::pass_on(const Inquiry& inquiry, std::optional<LinkId> asker) {
  for (const auto& [id, link] : links_) {
    const bool knows = link->hello && link->feed != Feed::kAll;
    if (!knows || !link->eager() || id == asker) continue;
    send(*link, inquiry);
    link->unpushed = link->unpushed || link->sender.behind(repository_.head());
  }
}

void Peer::take_holders(const std::pair<MemberId, std::uint32_t>& name, const Question& question,
                        std::vector<MemberId> holders) {
  if (question.asker) {
    Link& link = *links_.at(*question.asker);
    link.unpushed = link.unpushed || link.sender.behind(repository_.head());
    return send(link, Holding{name.first, name.second, repository_.head(), std::move(holders)});
  }
  for (const MemberId member : holders) {
    Target* target = target_of(member);
    if (target == nullptr) continue;
    target->holds = std::max(target->holds, question.seq);
    target->answered = name.second;
  }
}

// As missing() does, by questions alone. First everybody answers one, so that what they held is
// here; then everybody holds what is here by then.
std::vector<std::string> Peer::missing_far(Census& census) {
  std::vector<std::string> away;
  std::vector<std::string> behind;
  for (const auto& [key, target] : targets_) {
    const Standing* standing = roster_.find(key);
    const bool joining = standing && standing->member.state == RosterState::kJoining;
    if (joining && !target.link) continue;
    if (!believed_alive(key)) away.push_back(target.config.name);
    const bool here = census.asked && target.answered >= *census.asked;
    if (!here || (census.ours && target.holds < *census.ours)) behind.push_back(target.config.name);
  }
  if (!away.empty()) {
    census = {};
    return away;
  }
  if (behind.empty() && census.ours) return {};
  if (behind.empty()) census.ours = repository_.head();
  const std::uint32_t asked = ask(now_);
  if (!census.asked) census.asked = asked;
  return behind.empty() ? missing_far(census) : behind;
}

}  // namespace gossip
