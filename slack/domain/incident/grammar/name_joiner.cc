// Finds the shown names of people and entries among the tokens of a line.
#include <algorithm>
#include <map>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kNameTokensMax = 10;
constexpr std::size_t kNamePlacesMax = 30;  // Where a name is looked for, in one line.
// These can stand between a verb and the name that it takes.
constexpr std::string_view kWordsBeforeName =
    "to and the this it for is on call oncall on-call take give swap accept withdraw start end "
    "task page responder";

// "add responder Priya Nair", "add Priya Nair to this incident"
bool adds_people(Tokens line) {
  const std::size_t size = line.size();
  if (size < 3 || !is(line[0], "add")) return false;
  return is(line[1], "responder") ||
         (size > 4 && is(line[size - 1], "incident") && is(line[size - 3], "to"));
}

// Returns what the line's verb can name without an "@". The first kind that fits wins.
std::vector<NameKind> kinds_named_by(Tokens line) {
  using enum NameKind;
  if (is(line[0], "page escalate reassign") || adds_people(line))
    return {kService, kPolicy, kSchedule, kTeam, kPerson};
  if (is(line[0], "oncall on-call who who's whos")) {
    const bool names_person = line.size() > 1 && is(line[1], "give accept");
    return names_person ? std::vector{kSchedule, kPerson}
                        : std::vector{kSchedule, kService, kPolicy};
  }
  if (is(line[0], "alerts maintenance service")) return {kService};
  if (is(line[0], "assign unassign lead role")) return {kPerson};
  return {};
}

class NameJoiner {
 public:
  explicit NameJoiner(const Vocabulary& vocabulary) : vocabulary_(vocabulary) {}

  crdt::Result<std::vector<Token>> join(Tokens line) {
    const Tokens command = skip(line, "set start");
    if (!command.empty() && !command[0].literal) kinds_ = kinds_named_by(command);
    std::vector<Token> out;
    while (!line.empty()) {
      // A role's name stands before the person.
      const bool is_head = line.size() >= command.size() ||
                           (line.size() + 1 == command.size() && is(command[0], "role"));
      std::optional<Token> name;
      if (line[0].kind == Kind::kUser && line[0].key.starts_with('@') && !line[0].literal) {
        name = take_person(line, 2);
      } else if (!is_head && !kinds_.empty()) {
        const bool completes = command.size() == 2 && is(command[0], "oncall on-call alerts");
        auto found = take_bare_name(line, out.back(), completes);
        if (!found) return found.error();
        name = *std::move(found);
      }
      out.push_back(name ? *name : line[0]);
      if (!name) line = line.subspan(1);
    }
    return out;
  }

 private:
  struct Found {
    std::size_t size = 0;  // In tokens.
    KnownNames names{};
  };

  const KnownNames& names_of(NameKind kind) {
    const auto [known, added] = names_.try_emplace(kind);
    if (added) known->second = &vocabulary_.shown_names(kind);
    return *known->second;
  }

  static std::string typed_text(Tokens tokens) {
    const std::string text = plain_text(text_of(tokens));
    return text.substr(text.starts_with('@') ? 1 : 0);
  }

  // Returns the longest name at the front. In "checkout: API is down", the colon ends it.
  Found longest_name(Tokens tokens, NameKind kind) {
    const std::string start = name_words(typed_text(tokens.first(1)));
    if (start.empty()) return {};
    KnownNames fitting;
    for (const KnownName& name : names_of(kind)) {
      if (name.shown_words.starts_with(start) || name.key == tokens[0].key) fitting.push_back(name);
    }
    for (std::size_t size = std::min(tokens.size(), kNameTokensMax); size > 0; --size) {
      const Tokens run = tokens.first(size);
      const bool has_break = std::ranges::any_of(run.subspan(1), [](const Token& token) {
        return token.kind != Kind::kWord && token.kind != Kind::kText;
      });
      KnownNames names = names_meant_by(typed_text(run), fitting,
                                        has_break ? NameMatch::kExact : NameMatch::kWhole);
      if (!names.empty()) return {size, std::move(names)};
    }
    return {};
  }

  static Token take(Tokens& tokens, std::size_t size, Kind kind, std::string key) {
    Token token{kind, text_of(tokens.first(size)), std::move(key), tokens[0].starts_word};
    tokens = tokens.subspan(size);
    return token;
  }

  // Several people of one name are left to the command, which refuses them.
  std::optional<Token> take_person(Tokens& tokens, std::size_t size_min) {
    if (tokens.size() < size_min || ++places_ > kNamePlacesMax) return std::nullopt;
    const auto [size, names] = longest_name(tokens, NameKind::kPerson);
    if (size < size_min) return std::nullopt;
    const std::string name = names.size() == 1 ? names[0].key : typed_text(tokens.first(size));
    const bool is_id = names.size() == 1 && PersonId(name).is_slack_user();
    return take(tokens, size, Kind::kUser, is_id ? name : '@' + name);
  }

  // One word is a person only if no text follows, as it does in "page mark the host as down".
  std::optional<Token> take_bare_person(Tokens& tokens) {
    if (auto person = take_person(tokens, 2)) return person;
    const Tokens rest = skip(tokens.subspan(1), "now for");
    const bool ends = rest.empty() || tokens[1].kind == Kind::kColon || is(rest[0], "and") ||
                      duration_in(rest).has_value();
    const Token& word = tokens[0];
    if (!ends || word.kind != Kind::kWord || is(word, kWordsBeforeName) ||
        is(word, "none nobody") ||
        names_meant_by(word.key, names_of(NameKind::kPerson), NameMatch::kFirstWord).empty())
      return std::nullopt;
    return take(tokens, 1, Kind::kUser, '@' + word.key);
  }

  // Returns nothing for a key, which the readers know.
  crdt::Result<std::optional<Token>> take_bare_name(Tokens& tokens, const Token& before,
                                                    bool completes) {
    const Token& first = tokens[0];
    if (++places_ > kNamePlacesMax || first.kind == Kind::kColon) kinds_.clear();
    if (first.kind != Kind::kWord && first.kind != Kind::kText) return std::nullopt;
    Found best;
    bool is_key = false;
    for (const NameKind kind : kinds_) {
      const auto has_key = [&](const KnownName& name) { return name.key == first.key; };
      if (kind == NameKind::kPerson) continue;
      is_key = is_key || std::ranges::any_of(names_of(kind), has_key);
      if (Found found = longest_name(tokens, kind); found.size > best.size) best = std::move(found);
      if (best.size > 0 || !completes || is(first, kWordsBeforeName)) continue;
      best.names = names_meant_by(first.key, names_of(kind), NameMatch::kBeginning);
      best.size = best.names.empty() ? 0 : 1;
    }
    if (is_key && best.size <= 1) return std::nullopt;
    if (best.size > 0) {
      const auto key =
          key_meant_by(typed_text(tokens.first(best.size)), best.names, NameMatch::kBeginning);
      if (!key) return key.error();
      return take(tokens, best.size, Kind::kWord, *key);
    }
    // In "page @ann Bob Roy is away", the name begins the text.
    const bool takes_person =
        std::ranges::contains(kinds_, NameKind::kPerson) && before.kind != Kind::kUser;
    if (auto person = takes_person ? take_bare_person(tokens) : std::nullopt) return person;
    if (!is(first, kWordsBeforeName) && !parse_ref(first.key)) kinds_.clear();
    return std::nullopt;
  }

  const Vocabulary& vocabulary_;
  std::vector<NameKind> kinds_;  // Empty once the line's free text has begun.
  std::map<NameKind, const KnownNames*> names_;
  std::size_t places_ = 0;
};

}  // namespace

crdt::Result<std::vector<Token>> join_names(Tokens line, const Vocabulary& vocabulary) {
  if (!vocabulary.shown_names) return std::vector(line.begin(), line.end());
  return NameJoiner(vocabulary).join(line);
}

}  // namespace slack::incident::grammar
