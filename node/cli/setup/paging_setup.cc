#include "node/cli/setup/paging_setup.h"

#include <algorithm>
#include <utility>

#include "node/admin/local_sessions.h"
#include "node/cli/cluster/prompt.h"
#include "node/cli/common/admin_client.h"
#include "node/cli/common/parsed_option.h"
#include "node/cli/setup/questions.h"
#include "node/config/base_url.h"
#include "node/config/config.h"
#include "node/config/local_access.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "node/os/privileges.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/read_value.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/console_path.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace node::cli {
namespace {

using Parsed = crdt::Result<std::string>;

Parsed parse_web_url(std::string_view text) {
  const auto url = parse_base_url(slack::trim(text));
  if (!url) return url.error();
  return slack::without_console_path(url->text);
}

// A bare host name gets the usual port for submitting mail.
Parsed parse_mail_server(std::string_view typed) {
  std::string text = slack::to_lower(slack::trim(typed));
  if (!text.contains("://")) {
    if (!text.contains(':')) text += ":587";
    text.insert(0, text.ends_with(":465") ? "smtps://" : "smtp://");
  }
  if ((text.starts_with("smtp://") || text.starts_with("smtps://")) &&
      text.find_first_of("@ ") == text.npos && !text.contains("//:"))
    return text;
  return crdt::Error("expected a server such as mail.example.com:587, without a user name");
}

Parsed parse_sender_address(std::string_view text) {
  const auto read = slack::oncall::find_provider(slack::oncall::kEmail)->read_address;
  auto address = slack::parse_input(slack::json_text(std::string(text)), read);
  return address ? address : crdt::Error("expected an address such as muster@example.com");
}

Parsed parse_provider_choice(std::string_view typed) {
  std::string word = slack::to_lower(slack::trim(typed));
  std::erase(word, '-');
  if (word == "pushover" || word == "twilio" || word == "email" || word == "ntfy") return word;
  return crdt::Error("expected pushover, twilio, email or ntfy");
}

Parsed parse_twilio_account(std::string_view typed) {
  const std::string sid(slack::trim(typed));
  if (sid.starts_with("AC") && slack::is_name(sid)) return sid;
  return crdt::Error("expected the SID that starts with AC");
}

Parsed parse_twilio_number(std::string_view text) {
  return slack::parse_input(slack::json_text(std::string(text)),
                            slack::oncall::find_provider("sms")->read_address);
}

// Returns the answer in `value`, unless that is already set.
crdt::Result<void> ask_into(std::string& value, const std::string& question,
                            Parsed (*parse)(std::string_view), bool optional = false) {
  if (!value.empty()) return {};
  auto answer = ask_until_valid(question, parse, optional);
  if (!answer) return answer.error();
  value = *std::move(answer);
  return {};
}

crdt::Result<void> ask_for_mail_server(PagingRequest& request) {
  const auto any_text = [](std::string_view text) {
    return Parsed(std::string(slack::trim(text)));
  };
  auto done =
      ask_into(request.smtp_url, "Mail server, such as mail.example.com:587", parse_mail_server);
  if (done) done = ask_into(request.smtp_from, "Sender's address", parse_sender_address);
  if (done) done = ask_into(request.smtp_user, "User name (Enter for none)", any_text, true);
  if (!done || request.smtp_user.empty()) return done;
  auto password = prompt_secret("Password");
  if (!password) return password.error();
  request.smtp_password = *std::move(password);
  return {};
}

// `place` is that of the secret, such as "/paging/pushover/token". `file` is used if the cluster
// does not get it.
crdt::Result<void> ask_for_secret(const std::string& question, const std::string& place,
                                  const std::string& file, SetupDir& dir) {
  for (int answers = 0; answers < kAnswersMax; ++answers) {
    const auto typed = prompt_secret(question);
    if (!typed) return typed.error();
    const std::string secret(slack::trim(*typed));
    if (!slack::is_name(secret)) {
      reject_answer("expected one word of letters and digits");
    } else if (dir.shares(place)) {
      dir.set(place, secret);
      return {};
    } else {
      dir.set(place + "_file", file);
      return replace_file(dir.path() + '/' + file, secret + '\n');
    }
  }
  return too_many_answers();
}

crdt::Result<void> ask_for_twilio(SetupDir& dir) {
  const auto account = ask_until_valid("Twilio's account SID", parse_twilio_account, false);
  if (!account) return account.error();
  const auto number =
      ask_until_valid("Your Twilio number, such as +15005550006", parse_twilio_number, false);
  if (!number) return number.error();
  dir.set("/paging/twilio/account_sid", *account);
  dir.set("/paging/twilio/from", *number);
  return ask_for_secret("Auth token", "/paging/twilio/auth_token", "twilio-token", dir);
}

// Sets up Pushover or Twilio at once, and leaves the others in `request`.
crdt::Result<void> ask_for_provider(PagingRequest& request, SetupDir& dir, std::ostream& out) {
  out << "\nPushover's app, and Twilio's texts and calls, can ring a muted phone. E-mail and the\n"
         "ntfy app cannot. docs/guides/providers.md has these and more.\n"
      << std::flush;
  std::string choice;
  auto done = ask_into(choice, "Page by pushover, twilio, email or ntfy? (Enter to decide later)",
                       parse_provider_choice, true);
  if (!done || choice.empty()) return done;
  request.has_asked = true;
  if (choice == "twilio") return ask_for_twilio(dir);
  if (choice == "pushover")
    return ask_for_secret("Token of your application at pushover.net", "/paging/pushover/token",
                          "pushover-token", dir);
  if (choice == "email") return ask_for_mail_server(request);
  done = ask_into(request.ntfy_url, "ntfy server (Enter for https://ntfy.sh)", parse_web_url, true);
  if (request.ntfy_url.empty()) request.ntfy_url = "https://ntfy.sh";
  return done;
}

crdt::Result<void> store_mail_server(const PagingRequest& request, SetupDir& dir) {
  nlohmann::ordered_json email{{"url", request.smtp_url}, {"from", request.smtp_from}};
  if (!request.smtp_user.empty() && request.smtp_password.empty())
    return crdt::Error("the mail server's password is empty");
  if (dir.shares("/paging/email/url")) {
    email["user"] = slack::text_or_null(request.smtp_user);
    email["password"] = slack::text_or_null(request.smtp_password);
    email["tls"] = nullptr;
    for (const auto& item : email.items()) dir.set("/paging/email/" + item.key(), item.value());
    return {};
  }
  if (!request.smtp_user.empty()) {
    email["user"] = request.smtp_user;
    email["password_file"] = "smtp-password";
    const auto stored = replace_file(dir.path() + "/smtp-password", request.smtp_password + "\n");
    if (!stored) return stored;
  }
  dir.set("/paging/email", std::move(email));
  return {};
}

}  // namespace

void add_paging_options(CLI::App& command, PagingRequest& request) {
  add_parsed_option(command, "--console-url", request.console_url, parse_web_url,
                    "The URL at which browsers, phones and monitors reach the console");
  add_parsed_option(command, "--smtp-url", request.smtp_url, parse_mail_server,
                    "Page by e-mail through this server, such as mail.example.com:587");
  add_parsed_option(command, "--smtp-from", request.smtp_from, parse_sender_address,
                    "The sender of those e-mails");
  CLI::Option* user =
      command.add_option("--smtp-user", request.smtp_user, "The user name for that server");
  CLI::Option* password = command.add_option("--smtp-password-file", request.smtp_password_file,
                                             "Read its password from this file");
  command.get_option("--smtp-url")->needs("--smtp-from");
  command.get_option("--smtp-from")->needs("--smtp-url");
  user->needs("--smtp-url")->needs(password);
  password->needs(user);
  add_parsed_option(command, "--ntfy-url", request.ntfy_url, parse_web_url,
                    "Page through this ntfy server, such as https://ntfy.sh");
}

std::string public_console_url(const SetupDir& dir) {
  const std::string shared = dir.setting("/admin/public_url");
  return shared.empty() ? dir.setting("/site/url") : shared;
}

crdt::Result<void> set_up_paging(PagingRequest request, bool asks, SetupDir& dir,
                                 std::ostream& out) {
  if (asks && request.smtp_url.empty() && request.ntfy_url.empty() && !dir.has_provider()) {
    if (const auto done = ask_for_provider(request, dir, out); !done) return done;
  }
  const bool has_links =
      request.has_asked || !request.smtp_url.empty() || !request.ntfy_url.empty();
  if (asks && has_links && request.console_url.empty() && public_console_url(dir).empty()) {
    out << "\nThe links in pages must work on a phone, so they need an HTTPS URL that forwards to\n"
        << dir.setting("/admin/listen") << ".\n"
        << std::flush;
    const auto done =
        ask_into(request.console_url, "URL of the console (Enter for this machine only)",
                 parse_web_url, true);
    if (!done) return done;
  }
  if (!request.console_url.empty()) {
    const std::string links = dir.setting("/paging/public_url");
    if (links.empty() || links == dir.setting("/admin/public_url"))
      dir.set("/paging/public_url", request.console_url);
    dir.set("/admin/public_url", request.console_url);
  }
  if (!request.ntfy_url.empty()) {
    dir.set("/paging/ntfy/url", request.ntfy_url);
    if (request.ntfy_url.starts_with("http://")) dir.set("/paging/ntfy/allow_http", true);
  }
  return request.smtp_url.empty() ? crdt::Result<void>() : store_mail_server(request, dir);
}

crdt::Result<std::string> first_sign_in_url(const SetupDir& dir) {
  const auto place = read_store_location(dir.config_file());
  if (!place) return place.error();
  if (const auto made = make_dir(place->data_dir); !made) return made.error();
  crdt::Rng rng(seed_from_system());
  std::vector<std::string> warnings;
  const auto tokens = open_local_tokens(place->data_dir, rng, warnings);
  if (!tokens) return tokens.error();
  std::string base = slack::without_console_path(public_console_url(dir));
  if (base.empty()) base = "http://" + dir.setting("/admin/listen");
  // Only this peer accepts a signed link, and a load balancer may choose another.
  auto client = AdminClient::open({.config = dir.config_file()});
  const auto stored = client ? client->ask("POST", "/operator-link") : client.error();
  const std::string link =
      stored ? slack::string_at(*stored, "link")
             : setup_link(tokens->front(), read_clock().wall + kSetupLinkLifetime).text();
  return base + "/ui/#/link/" + link + "?next=%2Fon-call%2Fstart";
}

}  // namespace node::cli
