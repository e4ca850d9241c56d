#include "simulation/run/diagram_recorder.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/repository/repository.h"
#include "simulation/check/boards.h"
#include "simulation/cluster/store_view.h"
#include "slack/workspace/view/board.h"

namespace simulation {
namespace {

constexpr char kFieldSeparator = ' ';  // No document key contains it.

// Binary values are shown as hex.
std::string description_of(const std::string& value) {
  if (value.empty()) return "(empty)";
  const bool text = std::none_of(value.begin(), value.end(), [](char c) {
    return static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t';
  });
  return text ? value : "0x" + crdt::to_hex(value);
}

void add_fields(const std::string& key, const crdt::Document& document, Diagram::Fields& to) {
  for (const crdt::Leaf& leaf : document.fragment({}).fresh) {
    std::string value = description_of(leaf.value);
    if (!leaf.origin.author.empty()) value += " by " + leaf.origin.author;
    std::string& field = to[key + kFieldSeparator + leaf.path];
    field += (field.empty() ? "" : " | ") + value;  // Separates siblings.
  }
}

// A message's `ts` has the form "<seconds>.<microseconds>".
crdt::WallTime posting_time(std::string ts) {
  std::erase(ts, '.');
  return crdt::WallTime(Duration(std::stoll(ts)));
}

void add_final_board(DiagramPost board, Diagram& to) {
  if (to.boards.size() < Diagram::kBoardsMax) return to.boards.push_back(std::move(board));
  ++to.boards_left_out;
}

}  // namespace

DiagramRecorder::DiagramRecorder(Diagram& diagram, Cluster& cluster)
    : diagram_(diagram),
      cluster_(cluster),
      machines_(cluster.machines()),
      partitions_(diagram, cluster),
      seen_(cluster.size()) {
  diagram_.stores.resize(cluster.size());
}

void DiagramRecorder::poll(Time now) {
  std::vector<NodeIndex> written;
  for (NodeIndex node = 0; node < machines_.size(); ++node) {
    Seen& seen = seen_[node];
    const std::uint64_t writes = machines_[node].disk().writes();
    const std::uint64_t store_generation = machines_[node].store_generation();
    const bool running = machines_[node].running();
    if (seen.writes == writes && seen.store_generation == store_generation &&
        seen.running == running) {
      continue;
    }
    const bool all = seen.store_generation != store_generation || seen.running != running;
    seen = {writes, store_generation, running, seen.head};
    read(now, node, all);
    written.push_back(node);
  }
  partitions_.poll(now, written);
  for (; next_sample_ <= now; next_sample_ += kSampleEvery) sample(next_sample_);
}

void DiagramRecorder::finish(Time now) {
  poll(now);
  for (NodeIndex node = 0; node < machines_.size(); ++node) read(now, node, true);
  sample(now);
  partitions_.finish(now);
  read_slack();
  if (cluster_.options().slack_calls == 0) draw_stored_boards();
}

// Nodes without a Slack token post no boards. This draws those that the first node would post.
void DiagramRecorder::draw_stored_boards() {
  node::Store* const store = store_of(cluster_.placement().route(0));
  if (store == nullptr) return;
  crdt::Repository repository;
  repository.use(store->begin());
  const auto draw = [&](const std::string& key, const crdt::Document& document) {
    const auto id = slack::incident::ChannelId::from_key(key);
    if (!id || id->incident_key() != key || document.empty()) return;
    const auto board = draw_board(document, *id, slack::incident::Settings::standard(),
                                  slack::incident::Outlook());
    nlohmann::json blocks = nlohmann::json::parse(board.text.blocks);
    blocks.erase(blocks.size() - 1);  // The footer describes the moment of posting.
    add_final_board({id->channel, {}, "", blocks.dump()}, diagram_);
  };
  static_cast<void>(repository.scan_documents(draw));  // The checkers report corruption.
  store->abort();
}

void DiagramRecorder::read_slack() {
  slack::fake::SlackWebApi& api = cluster_.api().slack();
  for (const auto& [id, channel] : api.directory().all()) {
    if (!channel.name.empty()) diagram_.channel_names[id] = channel.name;
  }
  for (const std::string& channel : api.channels()) {
    for (const slack::fake::ChannelMessage& message : api.messages(channel)) {
      if (message.user != slack::fake::kBotUserId) continue;
      DiagramPost post{channel, posting_time(message.ts), message.text, message.blocks};
      if (!message.seen_by.empty() || channel.starts_with('D')) {
        post.place = message.seen_by.empty() ? channel.substr(1) : message.seen_by;
        diagram_.private_posts.push_back(std::move(post));
      } else if (is_board(message)) {
        add_final_board(std::move(post), diagram_);
      }
    }
  }
}

node::Store* DiagramRecorder::store_of(NodeIndex node) {
  try {
    return &machines_[node].store();
  } catch (const std::runtime_error&) {  // The checkers decide whether that is a failure.
    return nullptr;
  }
}

void DiagramRecorder::read(Time now, NodeIndex node, bool all) {
  Seen& seen = seen_[node];
  node::Store* const opened = store_of(node);
  if (opened == nullptr) return;
  node::Store& store = *opened;
  crdt::Repository repository;
  repository.use(store.begin());
  Diagram::Fields fields;
  std::set<std::string> documents;
  const auto add = [&](const std::string& key, const crdt::Document& document) {
    add_fields(key, document, fields);
  };
  bool sound = repository.open().has_value();
  if (sound && all) {
    sound = repository.scan_documents(add).has_value();
  } else if (sound) {
    const auto name = [&](std::uint64_t, const crdt::LogRow& row) {
      documents.insert(row.documents.begin(), row.documents.end());
      return true;
    };
    sound = repository.scan_log(seen.head, name).has_value();
    for (const std::string& key : documents) {
      const auto document = repository.document(key);
      if (document) add(key, **document);
    }
  }
  seen.head = repository.head();
  store.abort();
  if (sound) compare(now, node, fields, documents, all);  // A corrupted store shows no changes.
}

// `documents` are the keys that were read. If `after_restart`, all documents were read.
void DiagramRecorder::compare(Time now, NodeIndex node, const Diagram::Fields& fields,
                              const std::set<std::string>& documents, bool after_restart) {
  Diagram::Fields& before = diagram_.stores[node];
  const auto was_read = [&](const std::string& field) {
    return after_restart || documents.contains(field.substr(0, field.find(kFieldSeparator)));
  };
  for (auto at = before.begin(); at != before.end();) {
    const bool gone = was_read(at->first) && !fields.contains(at->first);
    if (gone) diagram_.add({now, node, at->first, at->second, "", after_restart});
    at = gone ? before.erase(at) : std::next(at);
  }
  for (const auto& [field, value] : fields) {
    std::string& held = before[field];
    if (held == value) continue;
    diagram_.add({now, node, field, held, value, after_restart});
    held = value;
  }
}

void DiagramRecorder::sample(Time now) {
  DiagramSample sample{now, 0, {}};
  std::set<std::uint64_t> hashes;
  for (NodeIndex node = 0; node < machines_.size(); ++node) {
    node::Store* const store = store_of(node);
    const auto digest = store == nullptr ? std::nullopt : digest_of(*store);
    if (cluster_.placement().is_member(node)) hashes.insert(digest ? digest->hash : 0);
    const crdt::WallTime wall = machines_[node].clock().at(now).wall;
    sample.skew_us.push_back((wall - (cluster_.api().begins() + now)).count());
  }
  sample.digests = hashes.size();
  diagram_.add(std::move(sample));
}

}  // namespace simulation
