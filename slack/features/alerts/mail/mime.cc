#include "slack/features/alerts/mail/mime.h"

#include <gmime/gmime.h>
#include <algorithm>
#include <memory>
#include <set>

#include "slack/base/text/ascii.h"
#include "slack/base/text/charset.h"

namespace slack::alerts {
namespace {

// GMime parses nested groups of addresses by recursion, and a colon begins each.
constexpr std::size_t kHeaderColonsMax = 200;
constexpr std::string_view kAddressHeaders[] = {
    "from",    "sender",       "reply-to",      "to",         "cc", "bcc",
    "resent-", "delivered-to", "x-original-to", "envelope-to"};
// Each header and each part costs far more time than its bytes.
constexpr std::size_t kStructureLinesMax = 5000;

template <class Object>
auto owned(Object* object) {
  return std::unique_ptr<Object, void (*)(void*)>(object, g_object_unref);
}

using GlibText = std::unique_ptr<char, void (*)(void*)>;

std::string or_empty(const char* text) { return text == nullptr ? "" : text; }

std::string taken_text(char* text) { return or_empty(GlibText(text, g_free).get()); }

bool is_address_header(std::string_view line) {
  return std::ranges::any_of(kAddressHeaders, [&](std::string_view name) {
    return equal_ignoring_case(line.substr(0, name.size()), name);
  });
}

// Returns the start of the message, up to where it exceeds one of the limits.
std::string_view within_mime_limits(std::string_view bytes) {
  std::size_t start = 0;  // Of the line with its continuations.
  std::size_t colons = 0;
  std::size_t lines = 0;
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    const std::string_view next = bytes.substr(at + 1, 2);
    if (bytes[at] == '\n' && next.find_first_of(" \t") != 0) {
      lines += colons > 0 || next == "--" ? 1 : 0;
      colons = 0;
      start = at + 1;
    }
    const bool is_nested =
        bytes[at] == ':' && ++colons == kHeaderColonsMax && is_address_header(bytes.substr(start));
    if (is_nested || lines > kStructureLinesMax) return bytes.substr(0, at);
  }
  return bytes;
}

void add_addresses(InternetAddressList* list, std::vector<std::string>& out) {
  for (int i = 0; list != nullptr && i < internet_address_list_length(list); ++i) {
    InternetAddress* address = internet_address_list_get_address(list, i);
    if (INTERNET_ADDRESS_IS_MAILBOX(address))
      out.push_back(or_empty(
          internet_address_mailbox_get_addr(reinterpret_cast<InternetAddressMailbox*>(address))));
  }
}

struct MimeReading {
  std::string_view bytes;
  std::size_t parsed_bytes;  // Those within the limits.
  MimeMessage message{};

  std::string decode(std::string_view sent, std::string_view charset) {
    const std::string text = recode_text(sent, charset);
    message.has_other_bytes |= may_be_misread(sent, text);
    return escape_other_bytes(text);
  }
};

// GMime knows the names that only mail programs use.
std::string converter_name(const char* charset) {
  return charset == nullptr ? "" : or_empty(g_mime_charset_iconv_name(charset));
}

// The lines of a log look like headers, and can exceed the limits. Such a part is read to its end.
void restore_cut_content(GMimeObject* parent, GMimeDataWrapper* content,
                         const MimeReading& reading) {
  const GMimeStream* parsed = g_mime_data_wrapper_get_stream(content);
  const auto start = static_cast<std::size_t>(parsed->bound_start);
  if (start > reading.parsed_bytes || parsed->bound_end < static_cast<gint64>(reading.parsed_bytes))
    return;
  std::string_view whole = reading.bytes.substr(start);
  if (GMIME_IS_MULTIPART(parent)) {
    whole = whole.substr(0, whole.find("\n--" + or_empty(g_mime_object_get_content_type_parameter(
                                                    parent, "boundary"))));
  }
  g_mime_data_wrapper_set_stream(
      content, owned(g_mime_stream_mem_new_with_buffer(whole.data(), whole.size())).get());
}

std::string text_of_part(GMimeObject* parent, GMimeTextPart* part, MimeReading& reading) {
  GMimeDataWrapper* content = g_mime_part_get_content(reinterpret_cast<GMimePart*>(part));
  if (content == nullptr) return "";
  if (reading.parsed_bytes < reading.bytes.size()) restore_cut_content(parent, content, reading);
  const auto stream = owned(g_mime_stream_mem_new());
  g_mime_data_wrapper_write_to_stream(content, stream.get());
  const GByteArray* bytes =
      g_mime_stream_mem_get_byte_array(reinterpret_cast<GMimeStreamMem*>(stream.get()));
  return reading.decode({reinterpret_cast<const char*>(bytes->data), bytes->len},
                        converter_name(g_mime_text_part_get_charset(part)));
}

// Labels each encoded word, such as "=?koi8-r?b?...?=", as Latin-1, in which every byte is valid.
// Returns that header, and the labels that it had.
std::pair<std::string, std::set<std::string>> relabel_words(std::string_view header) {
  std::string relabelled;
  std::set<std::string> charsets;
  for (std::size_t at = 0; (at = header.find("=?")) != header.npos;) {
    relabelled += header.substr(0, at + 2);
    header.remove_prefix(at + 2);
    const std::size_t end = std::min(header.find_first_of("?="), header.size());
    const std::string encoding = to_lower(header.substr(end, 3));
    if (encoding != "?b?" && encoding != "?q?") continue;
    charsets.insert(to_lower(header.substr(0, header.find_first_of("*?"))));
    relabelled += "iso-8859-1";
    header.remove_prefix(end);
  }
  return {relabelled.append(header), charsets};
}

// Bytes outside an encoded word have no label, so they are UTF-8.
std::string text_of_header(GMimeHeader* header, MimeReading& reading) {
  const auto decode_words = [](const std::string& text) {
    return taken_text(g_mime_utils_header_decode_text(nullptr, text.c_str()));
  };
  const std::string raw =
      taken_text(g_mime_utils_header_unfold(or_empty(g_mime_header_get_raw_value(header)).c_str()));
  if (g_str_is_ascii(raw.c_str()) == 0) return decode_words(reading.decode(raw, {}));
  const auto [relabelled, charsets] = relabel_words(raw);
  // UTF-16 has NULs, which would end the text.
  if (charsets.size() != 1 || charsets.begin()->starts_with("utf-16")) return decode_words(raw);
  const std::string latin = decode_words(relabelled);
  std::string bytes;
  for (const char* at = latin.c_str(); *at != 0; at = g_utf8_find_next_char(at, nullptr))
    bytes += static_cast<char>(g_utf8_get_char(at));
  return reading.decode(bytes, converter_name(charsets.begin()->c_str()));
}

void add_mime_part(GMimeObject* parent, GMimeObject* object, void* data) {
  if (!GMIME_IS_PART(object)) return;
  auto& reading = *static_cast<MimeReading*>(data);
  MimeMessage& message = reading.message;
  auto* part = reinterpret_cast<GMimePart*>(object);
  if (!GMIME_IS_TEXT_PART(object) || g_mime_part_is_attachment(part) != 0) {
    if (const char* name = g_mime_part_get_filename(part)) message.attachments.emplace_back(name);
    return;
  }
  const bool is_html =
      g_mime_content_type_is_type(g_mime_object_get_content_type(object), "text", "html") != 0;
  std::string& text = is_html ? message.html : message.text;
  if (text.empty()) text = text_of_part(parent, reinterpret_cast<GMimeTextPart*>(object), reading);
}

void add_mime_headers(GMimeHeaderList* list, MimeReading& reading) {
  MimeMessage& message = reading.message;
  for (int i = 0; i < g_mime_header_list_get_count(list); ++i) {
    GMimeHeader* header = g_mime_header_list_get_header_at(list, i);
    const auto& [name, value] = message.headers.emplace_back(
        or_empty(g_mime_header_get_name(header)), text_of_header(header, reading));
    for (const char* envelope : {"Delivered-To", "X-Original-To", "Envelope-To"}) {
      if (g_ascii_strcasecmp(name.c_str(), envelope) == 0)
        add_addresses(owned(internet_address_list_parse(
                                nullptr, or_empty(g_mime_header_get_raw_value(header)).c_str()))
                          .get(),
                      message.recipients);
    }
  }
}

}  // namespace

std::optional<MimeMessage> decode_mime(std::string_view bytes) {
  [[maybe_unused]] static const bool kIsInitialized = (g_mime_init(), true);
  MimeReading reading{bytes, within_mime_limits(bytes).size()};
  const std::string input = std::string(bytes.substr(0, reading.parsed_bytes)) + "\n\n";
  const auto stream = owned(g_mime_stream_mem_new_with_buffer(input.data(), input.size()));
  const auto parser = owned(g_mime_parser_new_with_stream(stream.get()));
  const auto parsed = owned(g_mime_parser_construct_message(parser.get(), nullptr));
  if (!parsed) return std::nullopt;
  if (g_mime_message_get_mime_part(parsed.get()) != nullptr)
    g_mime_message_foreach(parsed.get(), add_mime_part, &reading);
  add_mime_headers(g_mime_object_get_header_list(reinterpret_cast<GMimeObject*>(parsed.get())),
                   reading);
  MimeMessage message = std::move(reading.message);
  if (message.headers.empty()) return std::nullopt;
  add_addresses(g_mime_message_get_to(parsed.get()), message.recipients);
  add_addresses(g_mime_message_get_cc(parsed.get()), message.recipients);
  std::vector<std::string> senders;
  add_addresses(g_mime_message_get_from(parsed.get()), senders);
  if (!senders.empty()) message.from = senders.front();
  return message;
}

}  // namespace slack::alerts
