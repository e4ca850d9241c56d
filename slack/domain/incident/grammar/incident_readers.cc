#include <algorithm>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kRoleWordsMax = 3;  // Longer text before a user is a task.

// The text after a separator, or nothing if there is none.
std::optional<std::string> optional_text(Tokens tokens) {
  if (!tokens.empty() &&
      (tokens[0].kind == Kind::kColon || tokens[0].kind == Kind::kDash || tokens[0].raw == ",")) {
    tokens = tokens.subspan(1);
  }
  if (tokens.empty()) return std::nullopt;
  return std::string(text_of(tokens));
}

// The user that a token names. Empty for nobody.
std::optional<std::string> holder_of(const Token& token) {
  if (token.kind == Kind::kUser) return token.key;
  if (is(token, kNobodyWords)) return std::string();
  return std::nullopt;
}

std::string folded_name(Tokens tokens) {
  if (tokens.size() == 1 && tokens.front().kind == Kind::kWord &&
      !tokens.front().key.contains('&')) {
    return tokens.front().key;
  }
  return std::string(trim(casefold(plain_text(text_of(tokens)))));
}

bool is_lead_word(const Token& token) {
  if (token.kind != Kind::kWord) return false;
  const auto found = verbs_called(token.key);
  return !found.empty() && found.front()->shape() == Shape::kLead;
}

// The parts of "@ann is the comms lead".
struct Appointment {
  std::optional<std::string> holder;
  const Token* role = nullptr;
  bool lead = false;  // Whether a name of the verb `lead` occurs.
};

// Returns nothing if any token is not part of an appointment.
std::optional<Appointment> scan_appointment(Tokens tokens) {
  constexpr std::string_view kLinkingWords =
      "is am be as to the our now i i'm i'll will incident set make take assign change";
  // After "@ann is", any word before "lead" can name a role.
  const bool states = tokens.size() > 1 && tokens[0].kind == Kind::kUser && is(tokens[1], "is");
  Appointment found;
  for (const Token& token : tokens) {
    if (const std::optional<std::string> holder = holder_of(token); holder && !found.holder) {
      found.holder = holder;
    } else if (is_lead_word(token) && !found.lead) {
      found.lead = true;
    } else if (!is_padding(token) && !is(token, kLinkingWords)) {
      const bool qualifies = states && token.kind == Kind::kWord && !is(token, kNegations) &&
                             &token != &tokens.back() && is_lead_word((&token)[1]);
      if (found.role != nullptr || !(qualifies || is(token, kRoleNames))) return std::nullopt;
      found.role = &token;
    }
  }
  return found;
}

}  // namespace

bool is_phase(const Token& token) {
  return token.kind == Kind::kWord &&
         std::count(std::begin(kPhases), std::end(kPhases), token.key) > 0;
}

bool means_incident(Tokens tokens) { return skip(tokens, "the this incident now").empty(); }

Match read_title(const Call& call) {
  Tokens text = call.arguments;
  if (call.verb.key != "title") {
    // "rename" is a command only in "rename the incident to ...".
    text = skip(text, "the this");
    if (text.size() < 3 || !is(text[0], "incident") || !is(text[1], "to")) return std::nullopt;
    return Reading{SetIncident{.title = std::string(text_of(text.subspan(2)))}};
  }
  if (text.size() > 1 && is(text.front(), "to") && !is(call.input.line.front(), "title"))
    text = text.subspan(1);
  if (text.empty())
    return ask("What should the title be? Put it after `title:`.",
               {OpenForm{FormKind::kUpdateIncident}});
  const SetIncident set{.title = std::string(text_of(text))};
  if (call.marked) return Reading{set};
  return ask_or_add(
      call.input, {set},
      "Is that the incident's title, or a task? `title: TEXT` sets the title directly.");
}

Match read_lead(const Input& input, Tokens tokens) {
  const bool asks_who = is(tokens.front(), "who who's");
  if (asks_who) tokens = tokens.subspan(1);
  const std::optional<Appointment> found = scan_appointment(tokens);
  if (!found || (!found->lead && found->role == nullptr)) return std::nullopt;
  if (found->role != nullptr && !found->holder && !asks_who && !is(tokens.front(), "i i'm i'll")) {
    return std::nullopt;
  }
  if (asks_who || (!found->holder && is_question(tokens))) return Reading{Show{}};
  const bool removes =
      std::adjacent_find(tokens.begin(), tokens.end(), [](const Token& a, const Token& b) {
        return a.kind == Kind::kDash && b.kind == Kind::kUser && !b.starts_word;
      }) != tokens.end();
  const std::string holder = removes ? "" : found->holder.value_or(std::string(kMe));
  const SetIncident lead{.lead = holder};
  if (found->role == nullptr) return Reading{lead};
  const SetRole role{folded_name({found->role, 1}), holder};
  if (!is(*found->role, kRoleNames)) return ask_or_add(input, {role, lead});
  return found->lead && !is_question(tokens) ? Reading{role} : ask_or_add(input, {role});
}

Match read_role(const Call& call) {
  Tokens name = call.arguments;
  std::optional<std::string> user;
  if (name.size() > 1 && name.back().kind == Kind::kPunctuation) name = name.first(name.size() - 1);
  if (!name.empty() && (user = holder_of(name.back()))) {
    name = name.first(name.size() - 1);
  } else if (!name.empty() && name.front().kind == Kind::kUser) {
    user = name.front().key;
    name = skip(name.subspan(1), "is as");
  }
  const bool colon = user && !name.empty() && name.back().kind == Kind::kColon;
  if (colon ||
      (user && name.size() > 1 && (is(name.back(), "to is") || name.back().kind == Kind::kDash))) {
    name = name.first(name.size() - 1);
  }
  std::string role = folded_name(name);
  role.erase(0, role.find_first_not_of(",: "));
  if (role.empty()) return ask("Which role? Name it, as in `role comms @ann`.", {Help{"role"}});
  const std::string holder = user.value_or(std::string(kMe));
  const Command command =
      role == "lead" ? Command(SetIncident{.lead = holder}) : SetRole{role, holder};
  if (name.size() == 1 || colon || call.marked) return Reading{command};
  if (!user || name.size() > kRoleWordsMax) return std::nullopt;
  return ask_or_add(call.input, {command});
}

// "call the vendor" is a task.
Match read_call_link(const Call& call) {
  const Tokens rest = skip(call.arguments, "link is at");
  if (rest.empty())
    return ask(
        "The summary shows the call's link. To set it, type `call https://meet.example.com/abc`.",
        {Show{}});
  if (rest.size() == 1 && is(rest[0], "none")) return Reading{SetCall{}};
  std::string_view text = text_of(rest);
  if (text.starts_with('<') && text.find('>') + 1 == text.size())
    text = text.substr(1, text.find_first_of("|>") - 1);
  std::string url = unescape(text);
  // "meet.example.com/abc".
  if (!url.contains(':') && url.contains('/') && url.find('.') < url.find('/'))
    url.insert(0, "https://");
  return is_web_address(url) ? Match(Reading{SetCall{url}}) : std::nullopt;
}

Match read_phase(const Call& call) {
  const Tokens all = call.arguments;
  if (means_incident(all)) return Reading{Show{}};
  const Tokens rest = skip(all, "to is now");
  const bool colon = (&call.verb)[1].kind == Kind::kColon;
  if (!rest.empty() && is_phase(rest.front())) {
    const Tokens after = rest.subspan(1);
    // After a colon, "monitoring shows no errors" is the text of an update.
    if (!colon || after.empty() || is_padding(after.front())) {
      return Reading{SetIncident{.phase = rest.front().key, .update = optional_text(after)}};
    }
  }
  if (call.verb.key != "status") return std::nullopt;
  if (is(all.front(), "update") && (all.size() == 1 || all[1].kind == Kind::kColon)) {
    return read_status_update(
        {call.input, all.front(), all.subspan(std::min<std::size_t>(2, all.size())), true});
  }
  const SetIncident update{.update = std::string(text_of(all))};
  if (colon) return Reading{update};
  Commands options;
  for (const std::string_view phase : kPhases) {
    const std::string& typed = all.front().key;
    if (!one_edit_apart(typed, phase) && (typed.size() < 3 || !phase.starts_with(typed))) continue;
    options.emplace_back(
        SetIncident{.phase = std::string(phase), .update = optional_text(all.subspan(1))});
  }
  options.emplace_back(update);
  return ask_or_add(call.input, std::move(options),
                    "Is that a status update, or a task? `status: TEXT` posts an update directly.");
}

Match read_status_update(const Call& call) {
  const Tokens all = call.arguments;
  if (all.empty() || (!call.marked && means_incident(all)))
    return Reading{OpenForm{FormKind::kUpdateIncident}};
  const SetIncident update{.update = std::string(text_of(all))};
  if (call.marked) return Reading{update};
  // "update the runbook" is an instruction, but "update db is back" is probably news.
  const bool statement =
      all.front().kind == Kind::kDash || is_phase(all.front()) ||
      std::any_of(all.begin(), all.end(),
                  [](const Token& token) { return is(token, kStatementWords); }) ||
      (all.size() > 1 && !is(all.front(), kArticles) && all.back().key.ends_with("ed"));
  if (!statement) return std::nullopt;
  return ask_or_add(call.input,
                    {SetIncident{.update = optional_text(all).value_or(*update.update)}},
                    "Is that a status update, or a task? `update: TEXT` posts an update directly.");
}

Match read_resolution(const Call& call) {
  SetIncident resolve{.phase = std::string(kResolved)};
  if (means_incident(call.arguments)) return Reading{resolve};
  const Tokens all = call.arguments;
  const auto colon = std::find_if(all.begin(), all.end(),
                                  [](const Token& token) { return token.kind == Kind::kColon; });
  const bool introduced =
      !call.marked && colon != all.end() && means_incident({all.begin(), colon});
  resolve.update = optional_text(introduced ? Tokens(colon, all.end()) : all);
  if (const std::optional<TaskRef> task = parse_ref(all.front().key); task && all.size() == 1) {
    return ask_or_add(call.input, {TaskAction{Action::kDone, {*task}}, resolve});
  }
  if (call.marked || introduced) return Reading{resolve};
  Reading reading = ask_or_add(call.input, {resolve},
                               "Is that a task, or do you want to resolve the incident? `resolve: "
                               "TEXT` resolves it directly.");
  std::swap(reading.options.front(), reading.options.back());
  return reading;
}

Match read_playbook_command(const Call& call) {
  Tokens name = call.arguments;
  if (skip(name, "list").empty() && !(call.marked && !name.empty()))
    return Reading{Show{Report::kPlaybooks}};
  if (name.size() == 2 && is(name.front(), "run start") && !call.marked) name = name.subspan(1);
  if (!call.marked && (name.size() > 1 || call.verb.key != "playbook")) return std::nullopt;
  return Reading{RunPlaybook{folded_name(name)}};
}

}  // namespace slack::incident::grammar
