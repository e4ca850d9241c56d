#include "slack/features/alerts/formats/states.h"

#include <re2/re2.h>
#include <algorithm>
#include <utility>
#include <vector>

#include "slack/base/text/ascii.h"

namespace slack::alerts {
namespace {

// Numbers are not among these, because 1 means "up" to some monitors and "down" to others.
constexpr std::pair<EventAction, std::string_view> kStatusWords[] = {
    {EventAction::kTrigger,
     " firing fired down triggered trigger re-triggered problem open opened alerting alert alarm "
     "active activated fail failed failing failure error critical crit warning warn degraded "
     "unknown unreachable offline unhealthy alert_failure alert_degraded "},
    {EventAction::kResolve,
     " resolved resolve up ok closed close recovery recovered clear cleared success succeeded "
     "passing online healthy alert_recovery alert_degraded_recovery "},
    {EventAction::kIgnore,
     " ignore ack acknowledged acknowledgement downtimestart downtimeend downtimecancelled "
     "downtimeremoved flappingstop flappingend flappingdisabled "}};

constexpr std::size_t kStatePhraseBytesMax = 80;
constexpr std::size_t kSubjectPartsMax = 8;  // At each end.

// Returns the state that a phrase such as "🔴 Down", "Recovery alert", "Problem resolved" or
// "FIRING:2" consists of, or "". Most fillers cannot follow it: "Recovery problem" is no state.
std::string state_of_phrase(std::string_view phrase) {
  static const re2::RE2 kSymbols(R"([\pS\p{Mn}\p{Cf}.!]+)");
  static const re2::RE2 kPhrase(
      R"((?:(?:alert|alarm|notification|problem|issue|incident|)"
      R"(monitor|check|status|state|is|now) +))"
      R"(*?([a-z_-]+)(?: +(?:alert|alarm|notification))?(?: *:\d+| +(?:in|after) +\d.*)?)"
      R"(|(resolved) in .+)");
  if (phrase.size() > kStatePhraseBytesMax) return "";
  std::string text = to_lower(phrase);
  re2::RE2::GlobalReplace(&text, kSymbols, " ");
  std::string word;
  std::string released;
  if (!re2::RE2::FullMatch(std::string(trim(text)), kPhrase, &word, &released)) return "";
  word += released;
  return action_of_status(word) ? word : "";
}

// "Resolved" says what has become of a failure. "OK" or "online" may describe something else.
bool reports_an_end(const std::string& state) {
  return state == "resolved" || state == "recovered" || state == "cleared" || state == "closed";
}

bool mentions_failure(const std::string& text) {
  static const re2::RE2 kFailure(
      R"((?i)\b(?:fail\w*|errors?|degraded|critical|down|offline|unreachable|unhealthy|stuck)\b)");
  return re2::RE2::PartialMatch(text, kFailure);
}

// Whether a later part of the subject has a failure of its own, as in "[OK] a, [DOWN] b".
bool lists_failure(const std::string& text) {
  static const re2::RE2 kItem(R"([,;]\s*(?:\[([^\]]+)\]|([^,;:]+):)\s*\pL)");
  std::string bracketed;
  std::string set_off;
  for (re2::StringPiece unread(text);
       re2::RE2::FindAndConsume(&unread, kItem, &bracketed, &set_off);) {
    const std::string word = state_of_phrase(bracketed + set_off);
    if (!word.empty() && action_of_status(word) == EventAction::kTrigger) return true;
  }
  return false;
}

std::string without_gateway_tag(std::string_view subject) {
  static const re2::RE2 kTag(
      R"((?i)^(?:\[ext(?:ern\w*[^\]]*)?\]:?|\*+ ?external ?\*+|external(?: e-?mail| sender)?:) +)");
  std::string rest(subject);
  re2::RE2::Replace(&rest, kTag, "");
  return rest;
}

class SubjectSplitter {
 public:
  explicit SubjectSplitter(std::string_view subject)
      : subject_(without_gateway_tag(subject)), rest_(subject_) {}

  SubjectParts split() && {
    for (std::size_t i = 0; i < kSubjectPartsMax && take_leading(); ++i) continue;
    take_transition();
    take_bracketed();
    for (std::size_t i = 0; i < kSubjectPartsMax && take_trailing(); ++i) continue;
    if (std::string alone = state_of_phrase(rest_); !alone.empty()) {
      // In "Recovery: failed", the first word is what has failed.
      if (leading_ == "recovery" && action_of_status(alone) == EventAction::kTrigger)
        leading_.clear();
      others_.push_back(std::move(alone));
      rest_.clear();
    }
    SubjectParts parts{state(), std::string(trim(tags_ + rest_)), subject_};
    // A needless page is the lesser harm if the subject says both.
    const bool is_doubtful =
        action_of_status(parts.state) == EventAction::kResolve && !reports_an_end(parts.state) &&
        (leading_.empty() ? mentions_failure(parts.topic) : lists_failure(subject_));
    if (is_doubtful) return {"", subject_, subject_};
    return parts;
  }

 private:
  // Checkmk ends a subject with the old state and the new one, as in "CRIT -> OK".
  void take_transition() {
    static const re2::RE2 kTransition(R"((.*\S)\s+(\w+) -> (\w+))");
    std::string before;
    std::string from;
    std::string to;
    if (!re2::RE2::FullMatch(rest_, kTransition, &before, &from, &to) ||
        (!action_of_status(from) && !action_of_status(to)))
      return;
    if (leading_.empty()) leading_ = action_of_status(to) ? to_lower(to) : "firing";
    rest_ = std::move(before);
  }

  // A tag such as "[shop]" may precede the state. "Success: 3, failed: 2" only counts.
  bool take_leading() {
    static const re2::RE2 kBracketed(R"(^((?:\[([^\]]*)\]|\(([^)]*)\)|\*+([^*]*)\*+)[\s:,|–—-]*))");
    static const re2::RE2 kSetOff(R"(^([\[(]?([^:,;|!\[\]()]+?)\s*(?:[:,;|!\]–—]+| -+ )\s*))");
    static const re2::RE2 kCount(R"(^[^:]*:\s*\d+[,;])");
    std::string whole;
    std::string parts[3];
    std::string word;
    if (re2::RE2::PartialMatch(rest_, kBracketed, &whole, &parts[0], &parts[1], &parts[2]))
      word = state_of_phrase(parts[0] + parts[1] + parts[2]);
    if (std::string start; word.empty() && !re2::RE2::PartialMatch(rest_, kCount) &&
                           re2::RE2::PartialMatch(rest_, kSetOff, &start, &parts[0])) {
      word = state_of_phrase(parts[0]);
      if (!word.empty()) whole = start;
    }
    if (word.empty()) tags_ += whole;
    if (leading_.empty()) leading_ = word;
    rest_.erase(0, whole.size());
    return !whole.empty();
  }

  void take_bracketed() {
    static const re2::RE2 kBracketed(R"((?s)(.*?)(\s*[\[(]([^\[\]()]*)[\])]))");
    std::string kept;
    std::string before;
    std::string whole;
    std::string phrase;
    re2::StringPiece unread(rest_);
    while (re2::RE2::Consume(&unread, kBracketed, &before, &whole, &phrase)) {
      std::string word = state_of_phrase(phrase);
      kept.append(before).append(word.empty() ? whole : "");
      if (!word.empty()) others_.push_back(std::move(word));
    }
    rest_ = kept.append(unread.data(), unread.size());
  }

  // Icinga and its relatives repeat the state, as in "Problem: Disk is CRITICAL!".
  bool take_trailing() {
    static const re2::RE2 kSetOff(R"((.*\S)\s*(?:[:,;|–—]| -+ )([^:,;|–—]+))");
    static const re2::RE2 kRepeated(R"((?i)(.+) is (\w+)!?)");
    std::string before;
    std::string phrase;
    const bool is_found =
        (!leading_.empty() && re2::RE2::FullMatch(rest_, kRepeated, &before, &phrase)) ||
        re2::RE2::FullMatch(rest_, kSetOff, &before, &phrase);
    std::string word = is_found ? state_of_phrase(phrase) : "";
    if (word.empty()) return false;
    others_.push_back(std::move(word));
    rest_ = std::move(before);
    return true;
  }

  // The first state says what the message is. Among later ones, a failure wins.
  [[nodiscard]] std::string state() const {
    if (!leading_.empty() || others_.empty()) return leading_;
    const auto failure = std::ranges::find(others_, EventAction::kTrigger, action_of_status);
    return failure == others_.end() ? others_.front() : *failure;
  }

  std::string subject_;
  std::string tags_;
  std::string rest_;
  std::string leading_;
  std::vector<std::string> others_;
};

}  // namespace

std::optional<EventAction> action_of_status(std::string_view status) {
  if (status.empty()) return EventAction::kTrigger;
  if (status.contains(' ')) return std::nullopt;
  const std::string word = ' ' + to_lower(status) + ' ';
  for (const auto& [action, words] : kStatusWords) {
    if (words.contains(word)) return action;
  }
  return std::nullopt;
}

SubjectParts split_subject(std::string_view subject) { return SubjectSplitter(subject).split(); }

}  // namespace slack::alerts
