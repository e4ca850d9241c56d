# The Cap'n Proto messages between peers. gossip/protocol/message.h documents them, and
# gossip/protocol/capnp_wire.h encodes and validates them.
#
# A field or message of wire version 1 keeps its number and meaning forever. Append new ones, which
# older releases ignore. Fragments and version vectors use the encoding of crdt/codec/codec.h.
#
# Some names differ from the C++ code: run is epoch, context is version vector, news is membership
# update, letter is suffix, mark is fingerprint, holds is digest hash and doubled is duplicate
# identity.

@0xb1f4d0c2a7e35968;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("gossip::wire");

struct Cursor {
  run @0 :UInt64;
  seq @1 :UInt64;
}

struct Record {
  key @0 :Data;
  value @1 :Data;
}

struct DocumentHash {
  key @0 :Data;
  hash @1 :UInt64;  # Of its version vector.
}

struct DocumentContext {
  key @0 :Data;
  context @1 :Data;
}

struct Feature {
  name @0 :Data;
  version @1 :UInt16;
}

struct News {
  member @0 :UInt64;
  incarnation @1 :UInt64;  # Not 0.
  by @2 :UInt64;
  state @3 :UInt8;  # 0 alive, 1 suspect, 2 dead.
  ready @4 :Bool;
  features @5 :List(Feature);  # Absent: unknown to the sender.
}

struct Message {
  union {
    hello :group {
      version @0 :UInt16;
      run @1 :UInt64;
      head @2 :UInt64;
      name @3 :Data;
      letter @36 :UInt8;  # 'a' to 'z'; 0: not sent.
      keepDays @39 :UInt16;  # 0: not sent.
      signingMark @53 :UInt64;  # 0: not sent.
      clusterMark @54 :UInt64;  # 0: not sent.
      features @61 :List(Feature);  # Absent: none.
    }
    resume :group {
      scan @4 :UInt32;
      cursor @5 :Cursor;
      offersMax @37 :UInt8;  # 0: one.
      holds @40 :UInt64;  # 0: not sent.
      items @49 :UInt32;  # 0: not sent.
      bareSymbols @52 :Bool;  # Supported in set reconciliation.
      takesMissed @58 :Bool;
    }
    linked :group {
      runs @6 :List(UInt64);
      catchingUp @26 :Bool;
      feed @41 :UInt8;  # 0 all, 1 branches, 2 grafted.
      doubled @55 :Bool;
      signingMark @63 :UInt64;  # Replaces that of hello, unless it is 0.
      keepDays @65 :UInt16;  # Replaces that of hello, unless it is 0.
    }
    offer :group {
      scan @7 :UInt32;
      from @8 :UInt64;
      to @9 :UInt64;
      tail @10 :Bool;
      sources @11 :List(Cursor);
      documents @12 :List(DocumentHash);
      records @13 :List(Data);
    }
    expand :group {
      scan @14 :UInt32;
      from @38 :UInt64;  # Not sent if offersMax is 1.
    }
    resolved :group {
      scan @15 :UInt32;
      to @16 :UInt64;
    }
    want :group {
      documents @17 :List(DocumentContext);
      records @18 :List(Data);
      storedFour @50 :Bool;  # Retired: documents in store formats up to 4.
      stored @56 :Bool;  # Whole documents may come as they are stored.
    }
    fragment :group {
      key @19 :Data;
      index @20 :UInt32;
      last @21 :Bool;
      bytes @22 :Data;
      storedFour @51 :Bool;  # Retired.
      stored @57 :Bool;  # Only in reply to want.stored.
      missed @59 :Bool;  # Only after resume.takesMissed.
    }
    records :group {
      records @23 :List(Record);
      missed @60 :Bool;  # Only after resume.takesMissed.
    }
    ping @24 :Void;
    pong @25 :Void;
    lacking :group {
      documents @27 :List(Data);
      records @28 :List(Data);
    }
    swim :group {
      kind @29 :UInt8;  # 0 probe, 1 ack, 2 probe for, 3 nack, 4 updates, 5 view.
      number @30 :UInt32;
      target @31 :UInt64;
      incarnation @32 :UInt64;  # Not 0.
      ready @33 :Bool;
      view @34 :UInt32;
      news @35 :List(News);
      featureView @62 :UInt32;  # 0: not sent.
      clock @64 :UInt64;  # The sender's wall clock in Unix milliseconds. 0: not sent.
    }
    inquiry :group {
      origin @42 :UInt64;
      number @43 :UInt32;
      seq @44 :UInt64;
    }
    holding :group {
      origin @45 :UInt64;
      number @46 :UInt32;
      head @47 :UInt64;
      members @48 :List(UInt64);
    }
  }
}
