//! Finds out from a template's nodes which values it may print, whatever the data are.

use crate::render::filters::Filter;
use crate::render::tree::{Node, Part};

/// Whether any branch of a part prints the member `name` of `object`.
pub(crate) fn prints(part: &Part, object: &str, name: &str) -> bool {
    nodes_print(part, part.frame, object, name)
}

/// A value that only appears in a condition is not printed. Within a loop, the loop's variable shadows data of the same name.
fn nodes_print(part: &Part, nodes: &[Node], object: &str, name: &str) -> bool {
    let print = |nodes: &[Node]| nodes_print(part, nodes, object, name);
    nodes.iter().any(|node| match node {
        Node::Text(_) => false,
        Node::Print(path, filter) => *path == [object, name] && *filter != Filter::Refuse,
        Node::If { then, otherwise, .. } => print(then) || print(otherwise),
        Node::For {
            name: element,
            each,
            none,
            ..
        } => (*element != object && print(each)) || print(none),
        Node::Block(wanted) => {
            let mut blocks = part.blocks.iter();
            blocks.any(|(block, nodes)| block == wanted && print(nodes))
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::template::prints_secret;
    use crate::render::tree::Condition;

    fn printed(frame: &'static [Node]) -> bool {
        let part = Part {
            frame,
            blocks: &[
                ("with", &[Node::Print(&["secret", "code"], Filter::Link)]),
                ("without", &[Node::Text("secret.code")]),
            ],
        };
        prints(&part, "secret", "code")
    }

    #[test]
    fn a_member_is_printed_where_a_letter_can_say_it() {
        const CODE: &[Node] = &[Node::Print(&["secret", "code"], Filter::Plain)];
        const ASKED: Condition = Condition::Defined(&["secret", "code"]);
        assert!(printed(CODE));
        assert!(printed(&[Node::Text("a"), Node::Block("with")]));
        assert!(printed(&[Node::If {
            when: ASKED,
            then: CODE,
            otherwise: &[]
        }]));
        assert!(printed(&[Node::If {
            when: ASKED,
            then: &[],
            otherwise: CODE
        }]));
        assert!(printed(&[Node::For {
            name: "a",
            list: &["b"],
            each: CODE,
            none: &[]
        }]));
        assert!(printed(&[Node::For {
            name: "secret",
            list: &["b"],
            each: &[],
            none: CODE
        }]));

        assert!(!printed(&[]));
        assert!(
            !printed(&[Node::Block("without")]),
            "the other block is not in this frame"
        );
        assert!(
            !printed(&[Node::If {
                when: ASKED,
                then: &[],
                otherwise: &[]
            }]),
            "only asked for"
        );
        assert!(
            !printed(&[Node::For {
                name: "secret",
                list: &["b"],
                each: CODE,
                none: &[]
            }]),
            "an element's"
        );
        assert!(!printed(&[Node::Print(&["secret", "code"], Filter::Refuse)]));
        assert!(!printed(&[Node::Print(&["code"], Filter::Plain)]));
        assert!(!printed(&[Node::Print(&["secret"], Filter::Plain)]));
        assert!(!printed(&[Node::Print(&["secret", "code", "a"], Filter::Plain)]));
    }

    #[test]
    fn a_template_is_asked_for_its_own_secrets() {
        assert!(prints_secret("renewal_notice", "cancelUrl"));
        assert!(!prints_secret("renewal_notice", "cancelURL"));
        assert!(!prints_secret("renewal_notice", "manageUrl"), "data, and no secret");
        assert!(!prints_secret("invitation", "cancelUrl"));
        assert!(prints_secret("of_a_newer_version", "code"));
    }
}
