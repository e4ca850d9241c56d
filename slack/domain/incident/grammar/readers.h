// The readers for verbs whose arguments follow them. A reader returns nothing if
// the arguments do not fit, so that the line can become a task.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/incident/grammar/reading.h"

namespace slack::incident::grammar {

struct Call {
  const Input& input;
  const Token& verb;
  Tokens arguments;
  // Whether the user marked the line as a command, with a colon after the verb or "set" before it.
  // The colon is not among the arguments.
  bool marked = false;
};

// --- query_readers.cc ---

// Reads the filters of `list`. `has_verb` is false if the line may consist of filters alone.
[[nodiscard]] Match read_filter(const Input& input, Tokens tokens, bool has_verb);
[[nodiscard]] Match read_note(const Call& call);
[[nodiscard]] Match read_history(const Call& call);
[[nodiscard]] Match read_format(const Call& call);
[[nodiscard]] Match read_topic(const Call& call);

// --- time_readers.cc ---

[[nodiscard]] Match read_duration(const Call& call);
[[nodiscard]] Match read_period(const Call& call);
[[nodiscard]] Match read_moment(const Call& call);
// Reads tokens such as "for 2 hours".
[[nodiscard]] std::optional<std::chrono::minutes> duration_in(Tokens tokens);
// Reads tokens such as "13:50", "yesterday at 9pm UTC", "20 minutes ago" or a shown_time().
[[nodiscard]] std::optional<TypedTime> time_in(Tokens tokens);
// Whether all words could belong to a time. "at 14:05 restart the database" is a task.
[[nodiscard]] bool is_about_time(Tokens tokens);

// --- correction_readers.cc ---

// Reads a key time, a mark, a note at a past time, a change to a note, or text for the postmortem.
// These come before task numbers, because "20m" and the "13" of "13:50" look like them.
[[nodiscard]] Match read_correction(const Input& input, Tokens tokens);

// --- label_readers.cc and follow_up_readers.cc ---

// Both REQUIRE at least one token.
[[nodiscard]] Match read_label_command(const Input& input, Tokens tokens);
[[nodiscard]] Match read_follow_up_command(const Input& input, Tokens tokens);

// --- paging_readers.cc ---

[[nodiscard]] Match read_page(const Call& call);
[[nodiscard]] Match read_acknowledgement(const Call& call);
[[nodiscard]] Match read_on_call(const Call& call);
// Reads "who is on call", "who's on call for payments tonight" and "am I on call?".
[[nodiscard]] Match read_on_call_question(const Input& input, Tokens tokens);
// Offers `command`, a StartPage or a SteerPage, for a few of `names`. Those that resemble a word of
// the line come first.
[[nodiscard]] Reading ask_whom(const Input& input, Command command, std::vector<std::string> names,
                               std::string message = {});

// --- steering_readers.cc ---

// Reads a complete `escalate`, `reassign` without a task, `unack` or `cancel page`. REQUIRES at
// least one token.
[[nodiscard]] Match read_steering(const Input& input, Tokens tokens);
// Reads an answer to a page that ends in `for NAME`, and also `ack NAME`.
[[nodiscard]] Match read_named_answer(const Input& input, Tokens tokens);

// Reads a day that is today or later, such as "friday" or "3 march".
[[nodiscard]] std::optional<DueDay> due_day_in(Tokens tokens);
// Reads "away 2 aug to 16 aug", "I am on holiday next week" and "away end".
[[nodiscard]] Match read_away(const Input& input, Tokens tokens);
// Reads a PagerCommand. REQUIRES at least one token.
[[nodiscard]] Match read_pager_command(const Input& input, Tokens tokens);

// --- paging_guesses.cc ---

// Returns a question if the text asks for people, answers a page or changes a shift.
[[nodiscard]] Match ask_about_paging(const Input& input, Tokens tokens);

// --- declaration.cc ---

[[nodiscard]] Match read_declaration(const Call& call);
[[nodiscard]] Match read_severity(const Call& call);
// The severity that has `key` as its name or label, or nullptr.
[[nodiscard]] const Severity* severity_called(std::string_view key, const Vocabulary& vocabulary);
// The severity of tokens such as "sev 2", "SEV2 now" or "P2", or nullptr if they say anything more.
[[nodiscard]] const Severity* severity_phrase(Tokens tokens, const Vocabulary& vocabulary);
// Whether the token mixes letters and digits, as a label such as "P1" does.
[[nodiscard]] bool is_code_word(const Token& token);

// --- incident_readers.cc ---

[[nodiscard]] Match read_title(const Call& call);
// Reads "lead @ann", "@ann is the lead", "make me lead" or "@ann is comms lead".
[[nodiscard]] Match read_lead(const Input& input, Tokens tokens);
[[nodiscard]] Match read_role(const Call& call);
[[nodiscard]] Match read_call_link(const Call& call);
[[nodiscard]] Match read_phase(const Call& call);
[[nodiscard]] Match read_status_update(const Call& call);
[[nodiscard]] Match read_resolution(const Call& call);
[[nodiscard]] Match read_playbook_command(const Call& call);
[[nodiscard]] bool is_phase(const Token& token);
// Whether the tokens are only padding, or words such as "this incident".
[[nodiscard]] bool means_incident(Tokens tokens);

// --- publication.cc ---

[[nodiscard]] Match read_publication(const Call& call);

// --- name_joiner.cc ---

// Makes one token of each shown name, such as "Checkout API" or "@Priya Nair", so that the readers
// see a key or a user. Its raw text stays. Fails if several entries have the name.
[[nodiscard]] crdt::Result<std::vector<Token>> join_names(Tokens line,
                                                          const Vocabulary& vocabulary);

// --- doubts.cc ---

// Takes the reading of a line, and asks instead where it would act too soon, leave out a
// time, or answer a question with a change.
[[nodiscard]] Reading with_doubts(const Input& input, Reading reading);
// Whether the tokens begin as "in 20 min", "at 14:00", "until noon" or "on friday" do.
[[nodiscard]] bool starts_with_time(Tokens text);
// For a line that wants `command` later.
[[nodiscard]] Reading ask_about_delay(const Input& input, Command command);
// Returns a question if `add` asks for people, as "add @bob to this incident" does.
// `rest` follows the verb.
[[nodiscard]] Match ask_about_added_people(const Input& input, Tokens rest);
// Whether that could ask about a task with this text, under some Vocabulary.
[[nodiscard]] bool may_ask_for_people(std::string_view text);

// --- line.cc ---

[[nodiscard]] Match read_command(const Input& input, Tokens tokens);
// The same, without read_named_answer().
[[nodiscard]] Match read_unnamed_command(const Input& input, Tokens tokens);

// --- free_text.cc ---

// Reads a line that is not a command. `add` is the task that it would become.
[[nodiscard]] Reading read_free_text(const Input& input, Tokens tokens, Add add);

// --- guesses.cc ---

// Returns the likeliest first. If the tokens read as a task, only clear references count.
// REQUIRES at least one token.
[[nodiscard]] Commands guess_commands(const Input& input, Tokens tokens, bool is_task);
// The open task that has most of its words among the tokens.
[[nodiscard]] std::optional<TaskRef> task_described_by(const Input& input, Tokens tokens);

// --- exact.cc ---
//
// The exact forms, which can express any text and any combination of incident fields. to_text()
// uses them where the ordinary form would be read differently.
//
//   add [users] [!status] --text TEXT
//   [reassign] TASK [users] [-users] [!status] --text TEXT
//   note [TASK] --text TEXT
//   declare [--new | --private] [sev N] [user] --text TITLE
//   incident [sev N] [lead USER | none] [status PHASE] [--title LINE] [--text UPDATE]
//
// `--text` takes the rest of the message. `--title` takes the rest of its line, so a `--text` after
// it starts the next line.

inline constexpr std::string_view kTextFlag = "--text ";
inline constexpr std::string_view kTitleFlag = "--title ";

// If `message` starts with an exact form, removes it and returns its command.
[[nodiscard]] std::optional<Command> take_exact_form(std::string_view& message,
                                                     const Vocabulary& vocabulary);

}  // namespace slack::incident::grammar
